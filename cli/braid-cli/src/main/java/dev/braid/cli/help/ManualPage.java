package dev.braid.cli.help;

import dev.braid.cli.option.Subcommand;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Formats the help pages of all subcommands as one manual page. */
public final class ManualPage {

    private static final int SOURCE_WIDTH = 72;

    private ManualPage() {}

    /**
     * Returns the roff source of the man page.
     *
     * @param version the command's version
     * @param date the date of that version, such as 2026-01-31
     */
    public static String text(String version, String date) {
        StringBuilder page = new StringBuilder();
        page.append(".TH BRAID 1 \"").append(date).append("\" \"braid ").append(escape(version)).append("\" \"User Commands\"\n");
        page.append(".SH NAME\nbraid \\- run a command in parallel for each line of input\n");
        page.append(".SH SYNOPSIS\n.nf\n");
        for (Subcommand command : Subcommand.values()) {
            HelpPage.of(command).synopsis().forEach(line -> page.append(lines(line)));
        }
        page.append("braid \\-\\-version\n.fi\n");
        for (Subcommand command : Subcommand.values()) {
            page.append(command == Subcommand.RUN ? ".SH DESCRIPTION\n" : ".SH BRAID " + command.name() + "\n");
            page.append(body(HelpPage.of(command).parts()));
        }
        return page.append(".SH SEE ALSO\n.BR xargs (1),\n.BR parallel (1)\n").toString();
    }

    private static String body(List<Part> parts) {
        StringBuilder body = new StringBuilder();
        boolean isBelowHeading = true;
        for (Part part : parts) {
            body.append(switch (part) {
                case Part.Heading heading -> ".SH " + escape(heading.text().toUpperCase(Locale.ROOT)) + "\n";
                case Part.Paragraph paragraph -> (isBelowHeading ? "" : ".PP\n") + prose(paragraph.text());
                case Part.Definitions list -> list.entries().stream().map(ManualPage::definition).collect(Collectors.joining());
                case Part.Examples examples -> ".RS 4\n.nf\n" + lines(examples.lines()) + ".fi\n.RE\n";
            });
            isBelowHeading = part instanceof Part.Heading;
        }
        return body.toString();
    }

    private static String definition(Part.Definition entry) {
        String aliases = entry.aliases().isEmpty() ? "" : ".br\n" + prose("Also: " + String.join(", ", entry.aliases()));
        return ".TP\n\\fB" + escape(entry.term()) + "\\fR\n" + prose(entry.text()) + aliases;
    }

    private static String prose(String text) {
        return lines(Help.wrap(text, SOURCE_WIDTH));
    }

    private static String lines(String text) {
        return text.lines().map(line -> escape(line) + "\n").collect(Collectors.joining());
    }

    /** Escapes the characters that roff would interpret as markup or replace with typographic variants. */
    static String escape(String text) {
        StringBuilder escaped = new StringBuilder(text.startsWith(".") || text.startsWith("…") ? "\\&" : "");
        text.replace("…", "...").codePoints().forEach(character -> {
            switch (character) {
                case '\\' -> escaped.append("\\e");
                case '-' -> escaped.append("\\-");
                case '\'' -> escaped.append("\\(aq");
                case '"' -> escaped.append("\\(dq");
                case '`' -> escaped.append("\\(ga");
                case '^' -> escaped.append("\\(ha");
                case '~' -> escaped.append("\\(ti");
                default -> {
                    if (character < 128) {
                        escaped.appendCodePoint(character);
                    } else {
                        escaped.append("\\[u%04X]".formatted(character));
                    }
                }
            }
        });
        return escaped.toString();
    }
}
