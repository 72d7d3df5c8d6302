package dev.braid.cli.text;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles regular expressions written for {@code grep} or Perl, translating syntax that Java interprets differently. */
public final class PosixPattern {

    private static final Map<String, String> CLASSES = Stream.of(
                    "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper", "XDigit")
            .collect(Collectors.toMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

    private static final Pattern CLASS = Pattern.compile("\\[:(\\^?)(" + String.join("|", CLASSES.keySet()) + "):]");

    private PosixPattern() {}

    /**
     * Compiles an expression. Translates POSIX classes such as {@code [[:space:]]}, which Java would read as a set of letters, and escapes
     * {@code &&}, which Java would read as an intersection.
     */
    public static Pattern compile(String expression) {
        return Pattern.compile(CLASS.matcher(expression)
                .replaceAll(found -> Matcher.quoteReplacement((found.group(1).isEmpty() ? "\\p{" : "\\P{") + CLASSES.get(found.group(2)) + "}"))
                .replace("&&", "&\\&"));
    }
}
