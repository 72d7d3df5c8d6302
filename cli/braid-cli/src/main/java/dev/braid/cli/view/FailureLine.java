package dev.braid.cli.view;

import dev.braid.view.internal.model.FailureText;
import dev.braid.view.internal.model.ShortText;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Picks the line of a failed job's output that best explains the failure. */
final class FailureLine {

    private static final int MAX_LENGTH = 1_000;
    private static final String CAUSED_BY = FailureText.CAUSED_BY.stripLeading();

    private static final Pattern BEFORE_EXCEPTION = Pattern.compile("^(Exception in thread \".*?\" |Uncaught |Unhandled exception\\. )");

    /** Matches the message line of a Java, JavaScript, .NET or Python exception, or of a Go panic. */
    private static final Pattern EXCEPTION = Pattern.compile("([\\w.$]*(Exception|Error)( \\[\\w+])?|panic)(: .*)?");

    /** Matches the first line of a Rust panic, whose message is on the next line. */
    private static final Pattern PANIC = Pattern.compile("thread .* panicked at .*:");

    /** Matches the error markers that compilers, build tools and loggers use. */
    private static final Pattern MARKED = Pattern.compile("(?i:\\b(error|fatal)(\\[\\w+])?:)|\\b(ERROR|FATAL|SEVERE)\\b|^E: |\\bERR!");

    private static final Pattern COMPLAINT = Pattern.compile(
            "(?i)\\b(fail(s|ed|ure)?|error|denied|refused|cannot|can't|could not|couldn't|unable|not found|no such|no space|invalid|timed out)\\b");

    /** Matches a stack frame, or any other line that merely continues the previous line. */
    private static final Pattern CONTINUATION = Pattern.compile("\\s+at |\\s+File \"|\\s+\\.\\.\\. \\d|[\\s^~|{}]*$");

    /** Matches the generic closing messages that tools such as tar and make print after the actual error. */
    private static final Pattern FAREWELL = Pattern.compile("previous errors|not recoverable|^g?make(\\[\\d+])?: \\*\\*\\* .*Error \\d+$");

    private FailureLine() {}

    /** Returns the most informative line, or an empty string if there was no output. An exception is followed by its root cause. */
    static String of(String errors, String output) {
        List<String> ofErrors = lines(errors);
        List<String> ofOutput = lines(output);
        return exception(ofErrors)
                .or(() -> marked(ofErrors))
                .or(() -> last(ofErrors, COMPLAINT))
                .or(() -> exception(ofOutput))
                .or(() -> marked(ofOutput))
                .or(() -> ofErrors.reversed().stream().findFirst())
                .or(() -> last(ofOutput, COMPLAINT))
                .or(() -> ofOutput.reversed().stream().findFirst())
                .orElse("")
                .strip();
    }

    private static List<String> lines(String text) {
        List<String> lines = text.lines()
                .map(line -> BEFORE_EXCEPTION.matcher(ShortText.of(line, MAX_LENGTH)).replaceFirst(""))
                .filter(line -> !CONTINUATION.matcher(line).lookingAt())
                .toList();
        List<String> telling = lines.stream().filter(FAREWELL.asPredicate().negate()).toList();
        return telling.isEmpty() ? lines : telling;
    }

    /** Returns the last exception, because the program may have recovered from earlier exceptions. */
    private static Optional<String> exception(List<String> lines) {
        String cause = "";
        for (int i = lines.size() - 1; i >= 0; i--) {
            String line = lines.get(i);
            if (line.startsWith(CAUSED_BY) && cause.isEmpty()) {
                cause = line.substring(CAUSED_BY.length());
            } else if (EXCEPTION.matcher(line).matches()) {
                return Optional.of(line.contains(cause) ? line : line + FailureText.CAUSED_BY + cause);
            } else if (PANIC.matcher(line).matches() && i + 1 < lines.size()) {
                return Optional.of(lines.get(i + 1));
            }
        }
        return Optional.of(cause).filter(found -> !found.isEmpty());
    }

    /** Returns the first line that is marked as an error, because later errors are often caused by the first. */
    private static Optional<String> marked(List<String> lines) {
        return lines.stream().filter(MARKED.asPredicate()).findFirst();
    }

    private static Optional<String> last(List<String> lines, Pattern pattern) {
        return lines.reversed().stream().filter(pattern.asPredicate()).findFirst();
    }
}
