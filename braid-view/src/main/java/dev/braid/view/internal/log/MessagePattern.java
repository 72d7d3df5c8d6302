package dev.braid.view.internal.log;

import java.util.function.Function;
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
    private static final Pattern BEFORE_STATUS =
            Pattern.compile("(?i)\\b(status|http(/[0-9.]+)?|code|error|response|returned)[\\s:=\"]{1,3}$");

    /** Matches the start of a word, other than one of JSON's literals. */
    private static final Pattern WORD = Pattern.compile("(?<!\\p{L})(?!true|false|null)\\p{L}");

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
        String pattern = mask(text, part -> maskWhole(part, text));
        // If no word is left, the quoted strings were the message, as in a JSON error.
        return WORD.matcher(pattern).find() ? pattern : mask(text, part -> maskWithinQuotes(part, text));
    }

    private static String mask(String text, Function<MatchResult, String> replacement) {
        return SEVERAL.matcher(PART.matcher(text).replaceAll(replacement)).replaceAll(VARIABLE);
    }

    private static String maskWhole(MatchResult part, String message) {
        return isVariable(part, message) ? VARIABLE : "$0";
    }

    private static String maskWithinQuotes(MatchResult part, String message) {
        String word = part.group();
        int last = word.length() - 1;
        if (last == 0 || QUOTES.indexOf(word.charAt(0)) < 0) {
            return maskWhole(part, message);
        }
        String inner = word.substring(1, last);
        return Matcher.quoteReplacement(word.charAt(0) + mask(inner, each -> maskWhole(each, inner)) + word.charAt(last));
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
