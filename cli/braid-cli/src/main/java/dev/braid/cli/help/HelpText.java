package dev.braid.cli.help;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits the text of {@code --help} into parts, so that the manual page and the completions are made from it. */
final class HelpText {

    private static final Pattern HEADING = Pattern.compile("[A-Z][a-z]+(?: [a-z]+)?");
    private static final Pattern ITEM = Pattern.compile("( +)([-:{\\d].*?)( {2,})(\\S.*)");

    /** Lines that belong together. */
    sealed interface Part {

        /** A heading, such as {@code Exit status}. */
        record Heading(String text) implements Part {}

        /** Running text, as broken in the help. */
        record Paragraph(List<String> lines) implements Part {}

        /** An entry of a list: an option, placeholder or exit status with its explanation. */
        record Item(String term, List<String> lines) implements Part {}

        /** Command lines, one each. */
        record Examples(List<String> lines) implements Part {}
    }

    private HelpText() {}

    static List<Part> parse(String text) {
        List<Part> parts = new ArrayList<>();
        List<String> open = new ArrayList<>(); // the lines of the last part while it may get more
        int column = 0; // at which the explanation of the last item stands; 0 in a paragraph, -1 among examples
        for (String line : text.lines().toList()) {
            String stripped = line.strip();
            int indent = line.length() - line.stripLeading().length();
            Matcher item = ITEM.matcher(line);
            if (stripped.isEmpty()) {
                open = new ArrayList<>();
            } else if (!open.isEmpty() && indent == column) {
                open.add(stripped);
            } else if (HEADING.matcher(line).matches()) {
                parts.add(new Part.Heading(line));
                open = new ArrayList<>();
            } else if (item.matches()) {
                open = new ArrayList<>(List.of(item.group(4)));
                parts.add(new Part.Item(item.group(2), open));
                column = item.start(4);
            } else if (indent > 0) {
                if (column != -1 || open.isEmpty()) {
                    open = new ArrayList<>();
                    parts.add(new Part.Examples(open));
                }
                open.add(stripped);
                column = -1;
            } else {
                open = new ArrayList<>(List.of(stripped));
                parts.add(new Part.Paragraph(open));
                column = 0;
            }
        }
        return parts;
    }
}
