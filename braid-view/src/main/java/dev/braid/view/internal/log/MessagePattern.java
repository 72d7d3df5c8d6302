package dev.braid.view.internal.log;

import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Masks the parts of a message that vary between tasks: {@code row 17 has no key} becomes {@code row … has no key}. */
final class MessagePattern {

    private static final String VARIABLE = "…";

    /** Matches a URL, a quoted string or a word. */
    private static final Pattern PART = Pattern.compile(
            "\\w{1,20}://[^\\s\"'<>)]*[^\\s\"'<>),.:;]|\"[^\"\\n]*+\"|(?<!\\w)['‘`][^'’`\\n]*+['’`](?!\\w)|[^\\s,;:=()\\[\\]{}<>\"']++");

    /**
     * Matches quoted strings, numbers, IDs, paths, addresses, file names and host names. Class names are told apart from file names by the
     * uppercase letter after their last dot.
     */
    private static final Pattern VARIABLE_PART = Pattern.compile("^[\"'‘`]|[0-9/\\\\@]|^[a-f-]{8,}$|\\w\\.[a-z][a-z0-9]*\\.?$");

    /** Matches the text before an HTTP status code. Status codes are not masked, because 404 and 503 are different failures. */
    private static final Pattern BEFORE_STATUS = Pattern.compile("(?i)\\b(status|http(/[0-9.]+)?|code|error|response|returned)[\\s:=\"]{1,3}$");

    /**
     * Matches at a quoted string that says what failed, instead of naming a value: a key or a value in JSON, or a phrase that concludes a
     * line, as in {@code Error: "disk is full"}.
     */
    private static final Pattern QUOTED_TEXT = Pattern.compile(
            "(?m)(?<=[{,] ?)([\"'])[\\w-]++\\1 ?:|(?<=[\"'] ?: ?)[\"']|(?<=^|: )([\"'])(?=.* )(?:(?!\\2).)*+\\2$");

    private static final String QUOTES = "\"'‘`";
    private static final Pattern STATUS = Pattern.compile("[1-5][0-9][0-9]\\.?");
    private static final int STATUS_CONTEXT = 16;
    private static final Pattern SEVERAL = Pattern.compile("…[…,;:= ]*…");

    private MessagePattern() {}

    /** @param task the task's name, which is masked too, except where it is part of a longer word */
    static String of(String message, String task) {
        String text = task.isEmpty() || !message.contains(task)
                ? message
                : message.replaceAll("(?<![\\p{L}\\p{N}])" + Pattern.quote(task) + "(?![\\p{L}\\p{N}])", VARIABLE);
        Matcher quotedText = QUOTED_TEXT.matcher(text).useTransparentBounds(true).useAnchoringBounds(false);
        String pattern = mask(text, quote -> quotedText.region(quote.start(), text.length()).lookingAt());
        // If no word is left, the quoted strings were the message.
        return pattern.codePoints().anyMatch(Character::isLetter) ? pattern : mask(text, _ -> true);
    }

    /** @param isText tests whether a quoted string is masked word by word, instead of as a whole */
    private static String mask(String text, Predicate<MatchResult> isText) {
        String masked = PART.matcher(text).replaceAll(part -> {
            String word = part.group();
            int last = word.length() - 1;
            if (last > 0 && QUOTES.indexOf(word.charAt(0)) >= 0 && isText.test(part)) {
                return Matcher.quoteReplacement(word.charAt(0) + mask(word.substring(1, last), _ -> false) + word.charAt(last));
            }
            return isVariable(part, text) ? VARIABLE : "$0";
        });
        return SEVERAL.matcher(masked).replaceAll(VARIABLE);
    }

    private static boolean isVariable(MatchResult part, String message) {
        String word = part.group();
        boolean isStatus = STATUS.matcher(word).matches()
                && BEFORE_STATUS.matcher(message).region(Math.max(0, part.start() - STATUS_CONTEXT), part.start()).find();
        // Keep the source code that a NullPointerException quotes, because it identifies the failure.
        boolean isCode = word.startsWith("\"") && message.contains("\" is null");
        return !isStatus && !isCode && (word.contains(VARIABLE) || VARIABLE_PART.matcher(word).find());
    }
}
