package dev.braid.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Converts output that was meant for a terminal to plain lines. Escape sequences are removed, and text that is written after the cursor has
 * moved left replaces the rest of the line. Finished lines never change, so clearing the screen cannot hide an error message.
 */
final class TerminalText {

    private static final Pattern CONTROL = Pattern.compile(
            """
              (?:\\e\\[|\\x9b) (?<parameters>[0-?]*+) [\\x20-/]*+ (?<function>[@-~])?                      # CSI
            | (?:\\e[\\]PX^_]|[\\x90\\x98\\x9d-\\x9f]) [^\\e\\a\\x90-\\x9f]*+ (?:\\a|\\e\\\\|\\x9c)        # OSC, DCS, SOS, PM, APC
            | \\e[\\]PX^_] [^\\e\\n]*+                                                                     # the same, unterminated
            | \\ek [^\\e\\n]*+ \\e\\\\                                                                     # a GNU Screen title
            | \\e [\\x20-/]*+ [0-~]?                                                                       # charsets and the rest
            | \\r (?![:'"’])   # keep a CR before a colon or quote: in an error message, it reveals a name read from a CRLF file
            | [\\n\\a\\x08\\x0b\\f\\x0e\\x0f]
            """,
            Pattern.COMMENTS);

    private final List<String> lines = new ArrayList<>();
    private final StringBuilder line = new StringBuilder();
    private int cursor;

    private TerminalText() {}

    /** Returns the lines of {@code output}. Tabs, and control characters that do nothing in a terminal, are kept. */
    static List<String> lines(String output) {
        var text = new TerminalText();
        Matcher control = CONTROL.matcher(output);
        int position = 0;
        while (control.find()) {
            text.write(output.substring(position, control.start()));
            if (control.group("function") == null) {
                text.applyCharacter(output.charAt(control.start()));
            } else {
                text.applyFunction(control.group("function"), count(control.group("parameters")));
            }
            position = control.end();
        }
        text.write(output.substring(position));
        text.leaveLine();
        return text.lines;
    }

    /** Removes the remainder of a split escape sequence from the start of {@code tail}. {@code before} is the preceding text. */
    static String skipSplitSequence(String before, String tail) {
        int start = before.lastIndexOf('\033');
        // The start of a long sequence, such as an inline image, may be too far back to see. In that case, look for its terminator.
        if (start < 0) {
            int next = tail.indexOf('\033');
            return tail.startsWith("\033\\", next) ? tail.substring(next) : tail;
        }
        Matcher control = CONTROL.matcher(before + tail);
        return control.find(start) ? tail.substring(Math.max(0, control.end() - before.length())) : tail;
    }

    private static int count(String parameters) {
        boolean isNumber = !parameters.isEmpty() && parameters.length() < 10 && parameters.chars().allMatch(Character::isDigit);
        return isNumber ? Integer.parseInt(parameters) : 0;
    }

    private void write(String text) {
        if (!text.isEmpty()) {
            line.setLength(cursor);
            cursor = line.append(text).length();
        }
    }

    private void applyCharacter(char control) {
        switch (control) {
            case '\n' -> finishLine();
            case '\013', '\f' -> leaveLine();
            case '\r' -> cursor = 0;
            case '\b' -> moveLeft(1);
            default -> {}
        }
    }

    private void applyFunction(String function, int count) {
        switch (function) {
            case "A", "B", "E", "F", "H", "d", "f" -> leaveLine(); // moves the cursor to another row
            case "C" -> moveRight();
            case "D" -> moveLeft(Math.max(1, count));
            case "G" -> { // moves the cursor to a given column
                if (count <= 1) {
                    cursor = 0;
                } else {
                    moveRight();
                }
            }
            case "K" -> { // erases the rest of the line, or all of it
                cursor = count == 0 ? cursor : 0;
                line.setLength(cursor);
            }
            default -> {}
        }
    }

    private void moveLeft(int columns) {
        for (int i = 0; i < columns && cursor > 0; i++) {
            cursor = line.offsetByCodePoints(cursor, -1);
        }
    }

    /** Replaces a cursor movement with one space, which separates words without reproducing the layout. */
    private void moveRight() {
        cursor = line.append(' ').length();
    }

    private void leaveLine() {
        if (!line.isEmpty()) {
            finishLine();
        }
    }

    private void finishLine() {
        lines.add(line.toString());
        line.setLength(0);
        cursor = 0;
    }
}
