package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.context.Failures;
import dev.braid.internal.text.SafeText;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The genuine failures thrown by a run's cancelled tasks. A thousand tasks may throw nearly the same exception when a shared resource
 * closes. Those duplicates must not crowd out the one task whose rollback failed. Failures are therefore ranked by novelty: those with a
 * new stack trace come first, then those with a new message (ignoring numbers), and then repetitions.
 */
final class CleanupFailures {

    private final Failures newStacks = new Failures();
    private final Failures newMessages = new Failures();
    private final Failures repetitions = new Failures();

    /** The stack traces and messages of the failures that were kept. */
    @GuardedBy("this")
    private final Set<Object> seen = new HashSet<>();

    void add(Throwable failure) {
        List<StackTraceElement> stack = Arrays.asList(SafeText.stack(failure));
        String message = withoutNumbers(SafeText.of(failure));
        synchronized (this) {
            Failures rank = !seen.contains(stack) ? newStacks : !seen.contains(message) ? newMessages : repetitions;
            if (!has(failure) && rank.add(failure)) {
                seen.add(stack);
                seen.add(message);
            }
        }
    }

    boolean has(Throwable failure) {
        return newStacks.has(failure) || newMessages.has(failure) || repetitions.has(failure);
    }

    /** Returns these failures together with the run's other failures, with the most informative first. */
    List<Throwable> rankedWith(List<Throwable> others) {
        List<Throwable> ranked = new ArrayList<>(newStacks.all());
        ranked.addAll(others);
        ranked.addAll(newMessages.all());
        ranked.addAll(repetitions.all());
        return ranked;
    }

    private static String withoutNumbers(String message) {
        var rest = new StringBuilder();
        message.chars().filter(c -> !Character.isDigit(c)).forEach(rest::appendCodePoint);
        return rest.toString();
    }
}
