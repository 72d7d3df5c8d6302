package dev.braid.cli.script;

import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellQuoter;
import java.util.regex.Pattern;

/**
 * A here-document whose body starts after the next newline.
 *
 * @param word the delimiter as it was written
 * @param offset the position of the delimiter in the cursor's copy of the script
 * @param reader the command that reads the document
 */
record HereDocument(String operator, String word, int offset, SimpleCommand reader) {

    private static final Pattern LINE = Pattern.compile("[^\\n]*\\n?");
    private static final Pattern CONTINUED_LINE = Pattern.compile("(?s)(?:[^\\n\\\\]++|\\\\.?)*+\\n?");

    void scanBody(Cursor cursor, Findings findings) throws ScriptException {
        Pattern line = isQuoted() ? LINE : CONTINUED_LINE;
        int start = cursor.position();
        while (cursor.hasMore() && !isLast(cursor.lookingAt(line))) {
            cursor.skip(cursor.lookingAt(line).length());
        }
        String body = cursor.since(start);
        findings.needsVariables |= Markers.occurIn(body);
        if (isQuoted() && !Markers.occurIn(body)) {
            cursor.copy().append(body);
        } else {
            var inner = new Cursor(isQuoted() ? unquote(body, cursor) : body);
            reader.input().add(new WordScanner(inner, findings).scanHereDocument());
            cursor.copy().append(inner.copy());
        }
        cursor.take(line);
    }

    private String delimiter() {
        return Bytes.join(ShellQuoter.unquote(new Bytes(word.replace("\\\n", "")))).latin1();
    }

    private boolean isQuoted() {
        return word.replace("\\\n", "").chars().anyMatch(c -> c == '\'' || c == '"' || c == '\\');
    }

    private boolean isLast(String line) {
        String content = (isQuoted() ? line : line.replace("\\\n", "")).replace("\n", "");
        return delimiter().equals(operator.endsWith("-") ? content.replaceFirst("^\t+", "") : content);
    }

    /** Removes the quotes from the delimiter and escapes the body instead, because a quoted here-document does not expand variables. */
    private String unquote(String body, Cursor cursor) throws ScriptException {
        String delimiter = delimiter();
        if (!delimiter.matches("\\w[\\w.-]*")) {
            throw new ScriptException("a placeholder in a quoted here-document requires a delimiter of letters and digits; use <<'EOF'");
        }
        // Pad to the original length, so that the offsets of later here-documents stay valid.
        cursor.copy().replace(offset, offset + word.length(), delimiter + " ".repeat(word.length() - delimiter.length()));
        return body.replaceAll("[\\\\$`]", "\\\\$0");
    }
}
