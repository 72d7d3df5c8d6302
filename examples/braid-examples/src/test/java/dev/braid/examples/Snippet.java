package dev.braid.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java code block from a documentation page.
 *
 * @param name identifies the block by its page, its section heading and its position in the section
 * @param printed the expected output, taken from the next text block on the page, or empty if there is no such block. Several
 *     programs may share one text block.
 */
public record Snippet(String name, String code, String printed) {

    private static final Pattern HEADING_OR_BLOCK =
            Pattern.compile("^(?:#+ (?<heading>[^\n]+)|```(?<language>\\w*)\n(?<code>.*?)^```)$", Pattern.MULTILINE | Pattern.DOTALL);

    /** Returns the Java blocks of a page. */
    public static List<Snippet> of(Path page) throws IOException {
        List<Snippet> snippets = new ArrayList<>();
        List<Snippet> withoutText = new ArrayList<>();
        String heading = "";
        int number = 0;
        Matcher matcher = HEADING_OR_BLOCK.matcher(Files.readString(page));
        while (matcher.find()) {
            if (matcher.group("heading") != null) {
                heading = matcher.group("heading");
                number = 0;
            } else if (matcher.group("language").equals("java")) {
                number++;
                withoutText.add(new Snippet(page.getFileName() + ": " + heading + ", " + number, matcher.group("code"), ""));
            } else if (matcher.group("language").equals("text")) {
                String text = matcher.group("code");
                withoutText.forEach(snippet -> snippets.add(new Snippet(snippet.name, snippet.code, text)));
                withoutText.clear();
            }
        }
        snippets.addAll(withoutText);
        return snippets;
    }

    /** Returns whether the code is a standalone program. One that takes arguments does not count, and needs a test of its own. */
    boolean isProgram() {
        return code.contains("void main()");
    }

    /** Returns whether the code is a program or a test class, as opposed to an excerpt. */
    boolean isComplete() {
        return isProgram() || (code.startsWith("import ") && (code.contains("Test {") || code.contains("\nvoid main(String[] args)")));
    }

    /** Returns whether the code needs {@code --enable-preview}. */
    boolean isPreview() {
        return code.contains("StructuredTaskScope");
    }

    @Override
    public String toString() {
        return name;
    }
}
