package dev.braid.cli.text;

import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compiles regular expressions in the syntax of {@code grep} and Perl where Java's differs. */
public final class PosixPattern {

    private static final Map<String, String> CLASSES = Stream.of(
                    "Alnum", "Alpha", "Blank", "Cntrl", "Digit", "Graph", "Lower", "Print", "Punct", "Space", "Upper", "XDigit")
            .collect(Collectors.toMap(name -> name.toLowerCase(Locale.ROOT), name -> name));

    private static final Pattern CLASS = Pattern.compile("\\[:(\\^?)(" + String.join("|", CLASSES.keySet()) + "):]");

    private PosixPattern() {}

    /**
     * Supports classes like {@code [[:space:]]}, which Java reads as sets of letters, and {@code &&}, which Java reads as an intersection.
     */
    public static Pattern compile(String expression) {
        return Pattern.compile(CLASS.matcher(expression)
                .replaceAll(found -> Matcher.quoteReplacement((found.group(1).isEmpty() ? "\\p{" : "\\P{") + CLASSES.get(found.group(2)) + "}"))
                .replace("&&", "&\\&"));
    }
}
