package dev.braid.cli.help;

import dev.braid.cli.help.HelpText.Part;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The manual page, in the language of {@code man}: the text of {@code --help}. */
public final class ManualPage {

    private ManualPage() {}

    /**
     * Returns the page.
     *
     * @param version of the command
     * @param date of the version, as in 2026-01-31
     */
    public static String text(String version, String date) {
        List<Part> parts = HelpText.parse(Help.TEXT);
        StringBuilder page = new StringBuilder();
        page.append(".TH BRAID 1 \"").append(date).append("\" \"braid ").append(escape(version)).append("\" \"User Commands\"\n");
        page.append(".SH NAME\nbraid \\- run a process for each line of input, many at a time\n");
        page.append(".SH SYNOPSIS\n.nf\n");
        Part.Paragraph synopsis = (Part.Paragraph) parts.getFirst();
        page.append(lines(synopsis.lines())).append("braid \\-\\-version\n.fi\n.SH DESCRIPTION\n");
        page.append(body(parts.subList(1, parts.size())));
        page.append(".SH REPORT OF AN EARLIER RUN\n").append(body(HelpText.parse(Help.REPORT)));
        page.append(".SH CLUSTER SECRET\n").append(body(HelpText.parse(Help.SECRET)));
        page.append(".SH MEMBERS OF A CLUSTER\n").append(body(HelpText.parse(Help.MEMBER))).append(".PP\n").append(body(HelpText.parse(Help.MEMBERS)));
        return page.append(".SH SEE ALSO\n.BR xargs (1),\n.BR parallel (1)\n").toString();
    }

    private static String body(List<Part> parts) {
        StringBuilder body = new StringBuilder();
        boolean isBelowHeading = true;
        for (Part part : parts) {
            body.append(switch (part) {
                case Part.Heading heading -> ".SH " + escape(heading.text().toUpperCase(Locale.ROOT)) + "\n";
                case Part.Paragraph paragraph -> (isBelowHeading ? "" : ".PP\n") + lines(paragraph.lines());
                case Part.Item item -> ".TP\n\\fB" + escape(item.term()) + "\\fR\n" + lines(item.lines());
                case Part.Examples examples -> ".RS 4\n.nf\n" + lines(examples.lines()) + ".fi\n.RE\n";
            });
            isBelowHeading = part instanceof Part.Heading;
        }
        return body.toString();
    }

    private static String lines(List<String> lines) {
        return lines.stream().map(line -> escape(line) + "\n").collect(Collectors.joining());
    }

    /** Returns text in which no character is a command, or is printed as its typographic relative. */
    public static String escape(String text) {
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
