package dev.braid.cli.help;

import dev.braid.cli.help.Part.Definition;
import dev.braid.cli.option.Subcommand;
import java.util.List;

/** Formats the {@code --help} of a subcommand for a terminal. */
public final class Help {

    private static final int WIDTH = 80;
    private static final int GAP = 2;

    /** The columns at which explanations start: the narrow one if all terms of a list fit before it. */
    private static final int NARROW_COLUMN = 8;

    private static final int WIDE_COLUMN = 24;

    private Help() {}

    public static String text(Subcommand command) {
        HelpPage page = HelpPage.of(command);
        StringBuilder text = new StringBuilder(String.join("\n", page.synopsis())).append('\n');
        boolean isBelowHeading = false;
        for (Part part : page.parts()) {
            text.append(isBelowHeading ? "" : "\n").append(switch (part) {
                case Part.Heading heading -> heading.text() + "\n";
                case Part.Paragraph paragraph -> wrap(paragraph.text(), WIDTH);
                case Part.Examples examples -> examples.lines().indent(GAP);
                case Part.Definitions definitions -> list(definitions.entries());
            });
            isBelowHeading = part instanceof Part.Heading;
        }
        return text.toString();
    }

    private static String list(List<Definition> entries) {
        int column = entries.stream().allMatch(entry -> indentedTerm(entry).length() + GAP <= NARROW_COLUMN) ? NARROW_COLUMN : WIDE_COLUMN;
        StringBuilder list = new StringBuilder();
        for (Definition entry : entries) {
            String term = indentedTerm(entry);
            String text = wrap(entry.text(), WIDTH - column).indent(column);
            list.append(term).append(term.length() + GAP <= column ? text.substring(term.length()) : "\n" + text);
        }
        return list.toString();
    }

    /** Aligns long options, whether or not a short one precedes them. */
    private static String indentedTerm(Definition entry) {
        return (entry.term().startsWith("--") ? "      " : "  ") + entry.term();
    }

    /** Breaks text at blanks into lines of at most {@code width} characters. */
    static String wrap(String text, int width) {
        StringBuilder wrapped = new StringBuilder();
        int lineStart = 0;
        for (String word : text.replace('\n', ' ').split(" ", -1)) {
            if (wrapped.length() - lineStart + 1 + word.length() > width) {
                lineStart = wrapped.append('\n').length();
            }
            wrapped.append(wrapped.length() == lineStart ? "" : " ").append(word);
        }
        return wrapped.append('\n').toString();
    }
}
