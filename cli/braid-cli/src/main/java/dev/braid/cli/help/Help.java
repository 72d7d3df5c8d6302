package dev.braid.cli.help;

import dev.braid.cli.help.Part.Definition;
import dev.braid.cli.option.Subcommand;
import java.util.List;

/** Formats the {@code --help} of a subcommand for a terminal. */
public final class Help {

    private static final int WIDTH = 80;
    private static final int GAP = 2;

    /** The column at which descriptions start if all terms in a list are short enough. Other lists use {@link #WIDE_COLUMN}. */
    private static final int NARROW_COLUMN = 8;

    private static final int WIDE_COLUMN = 24;

    /** The text for {@code braid run -h}, which must fit a terminal of 24 lines. */
    public static final String RUN_SUMMARY = """
            braid run [options] [--] COMMAND [ARG…] [::: LINE…]
            Runs COMMAND for each line of input, in parallel, and prints the output in
            order. {} is the line; without it, the line becomes the last argument.

              -j, --jobs N          run at most N jobs at a time (default: one per CPU)
              -k, --keep-going      run all jobs instead of stopping at the first failure
              -0, --null            lines end with NUL, as from find -print0
              -n N, -X              pass N inputs to each job, or as many as fit
                  --split-words     split lines at blanks, as xargs does
                  --retries N       run a failing job up to N times in total
                  --task-timeout T  terminate a job after T, such as 30s
                  --joblog FILE     log the jobs, so that --resume can continue the run
                  --dry-run         print the commands instead of running them

            Examples
              find . -name '*.log' -print0 | braid run -0 -j 4 gzip
              braid run sort -o {.}.sorted {} ::: *.txt      # {.} drops the extension
              braid run 'gzip -c {} > {}.gz' ::: *.csv       # a quoted command is a script

            A placeholder in code for sh -c, eval or ssh allows command injection.
            Exit status: 0 on success, 1 if a job failed, 127 if COMMAND was not found.
            braid run --help describes all options, placeholders and exit statuses.
            """;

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
            String aliases = entry.aliases().isEmpty() ? "" : wrap("Also: " + String.join(", ", entry.aliases()), WIDTH - column);
            String text = (wrap(entry.text(), WIDTH - column) + aliases).indent(column);
            list.append(term).append(term.length() + GAP <= column ? text.substring(term.length()) : "\n" + text);
        }
        return list.toString();
    }

    /** Indents a term so that long options line up, whether or not they have a short form. */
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
