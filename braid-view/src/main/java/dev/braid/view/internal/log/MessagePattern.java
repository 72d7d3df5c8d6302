package dev.braid.view.internal.log;

import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Takes the parts out of a message that differ from task to task: {@code row 17 has no key} becomes {@code row … has no key}. */
final class MessagePattern {

    private static final String VARIABLE = "…";

    /** An address, a text in quotation marks, or a word. */
    private static final Pattern PART = Pattern.compile(
            "\\w{1,20}://[^\\s\"'<>)]*[^\\s\"'<>),.:;]|\"[^\"\\n]*+\"|(?<!\\w)['‘`][^'’`\\n]*+['’`](?!\\w)|[^\\s,;:=()\\[\\]{}<>\"']++");

    /** Numbers, ids, paths, addresses, and the names of files and hosts. Names of classes have a capital after their last dot. */
    private static final Pattern VARIABLE_PART = Pattern.compile("^[\"'‘`]|[0-9/\\\\@]|^[a-f-]{8,}$|\\w\\.[a-z][a-z0-9]*\\.?$");

    /** The status of a response is part of the cause: 404 is another failure than 503. */
    private static final Pattern BEFORE_STATUS = Pattern.compile("(?i)\\b(status|http(/[0-9.]+)?|code|error|response|returned)[\\s:=]{1,3}$");

    private static final Pattern STATUS = Pattern.compile("[1-5][0-9][0-9]\\.?");
    private static final int STATUS_CONTEXT = 16;
    private static final Pattern SEVERAL = Pattern.compile("…[…,;:= ]*…");

    private MessagePattern() {}

    /** @param task the name of the task, which is variable wherever it is no part of a word */
    static String of(String message, String task) {
        String text = task.isEmpty() || !message.contains(task)
                ? message
                : message.replaceAll("(?<![\\p{L}\\p{N}])" + Pattern.quote(task) + "(?![\\p{L}\\p{N}])", VARIABLE);
        return SEVERAL.matcher(PART.matcher(text).replaceAll(part -> isVariable(part, text) ? VARIABLE : "$0")).replaceAll(VARIABLE);
    }

    private static boolean isVariable(MatchResult part, String message) {
        String word = part.group();
        boolean isStatus = STATUS.matcher(word).matches()
                && BEFORE_STATUS.matcher(message).region(Math.max(0, part.start() - STATUS_CONTEXT), part.start()).find();
        boolean isCode = word.startsWith("\"") && message.contains("\" is null"); // a NullPointerException quotes the code that tells it from others
        return !isStatus && !isCode && (word.contains(VARIABLE) || VARIABLE_PART.matcher(word).find());
    }
}
