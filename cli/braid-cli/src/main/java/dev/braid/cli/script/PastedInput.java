package dev.braid.cli.script;

import dev.braid.cli.program.ProgramCall;
import dev.braid.cli.text.Bytes;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A placeholder whose value becomes part of the code that another shell parses, as in <code>sh -c 'echo {}'</code>. That shell takes the
 * value literally only if it has no character that is special within the quotes around the placeholder. Immutable.
 */
public final class PastedInput {

    /** Matches a command substitution, or a dollar sign that starts an expansion. */
    private static final String EXPANSION = "`|\\$(?=[\\w{(\\[@*#?$!-]|" + Markers.ANY + ")";

    /** Matches a backslash that escapes the next character even inside double quotes. */
    private static final String ESCAPE = "\\\\(?=[$`\"\\\\\\n]|" + Markers.ANY + ")";

    private static final String BARE = "[ \\t\\n;&|<>()'\"\\\\]|\\$(?=['\"])|" + EXPANSION
            + "|(?<![^\\s;&|<>()])#" // a comment
            + "|^(?<![^\\s;&|<>()=])~[\\w+-]*(?:/|$)" // a home directory
            + "|\\{[^{}]*(?:,|\\.\\.)[^{}]*}"
            + "|^(?!\\w+://).*?(?:[*?]|\\[[^\\[]+])"; // a glob; a URL is exempt, because it matches no file and so stays as it is

    private final int index;
    private final ProgramCall receiver;
    private final ValueRules rules;
    private final Pattern special;

    /** The characters of the code next to the placeholder, which decide whether a value's first and last characters are special. */
    private final String before;
    private final String after;

    PastedInput(int index, String code, Quoting quoting, ValueRules rules, ProgramCall receiver) {
        int at = code.indexOf(Markers.of(index));
        this.index = index;
        this.receiver = receiver;
        this.rules = rules;
        this.special = Pattern.compile(special(quoting) + (code.contains("`") ? "|`" : "")); // no quotes protect it inside `…`
        this.before = code.substring(Math.max(0, at - 1), at);
        this.after = code.substring(at + 1, Math.min(code.length(), at + 2));
    }

    /** Returns the index of the placeholder. */
    public int index() {
        return index;
    }

    /** Returns an error message if the shell would split or interpret the value. The remedy refers to the input as {@code symbol}. */
    public Optional<String> problem(Bytes value, String symbol) {
        boolean isSpecial = special.matcher(before + value.latin1() + after)
                .region(before.length(), before.length() + value.latin1().length())
                .useTransparentBounds(true)
                .find();
        if (!isSpecial) {
            return rules.violation(index, value);
        }
        return Optional.of("the command passes the input to " + receiver.program() + " as shell code, where it would be split or "
                + "interpreted; " + receiver.profile().safeForm().replace("{}", symbol));
    }

    private static String special(Quoting quoting) {
        return switch (quoting) {
            case BARE -> BARE;
            case SINGLE -> "'";
            case DOUBLE -> "\"|" + EXPANSION + "|" + ESCAPE;
            case ANSI_C -> "['\\\\]";
            case UNSPLIT -> "\\n|" + EXPANSION + "|" + ESCAPE;
            case COMMENT -> "\\n";
        };
    }
}
