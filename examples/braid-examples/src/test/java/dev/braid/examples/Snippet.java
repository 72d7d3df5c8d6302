package dev.braid.examples;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A Java block on a page of the documentation: a complete program, or a test class.
 *
 * @param name the page, the heading above the block, and the number of the block under it
 * @param printed the next text block on the page, which may belong to several programs; empty if there is none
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

    /** Whether the code is a program to copy. One with arguments is quoted from the examples. */
    boolean isProgram() {
        return code.contains("void main()");
    }

    /** Whether the code needs {@code --enable-preview}. */
    boolean isPreview() {
        return code.contains("StructuredTaskScope");
    }

    @Override
    public String toString() {
        return name;
    }
}
