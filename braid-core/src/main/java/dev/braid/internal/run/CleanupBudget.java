package dev.braid.internal.run;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Limits the JDBC calls and transactions that a cancelled task starts while its interrupt is pending. Used by the task's thread only.
 *
 * <p>A pending interrupt does not show whether the task has noticed its cancellation: a closed socket leaves the interrupt status set, and
 * so does code that restores the status before a {@code finally} block. So any call may be the start of the cleanup. Each <em>call
 * site</em> therefore gets the full cleanup time, counted from the first call at that site. A site is identified by the whole stack. A
 * single budget for the task could run out before {@code finally} is reached, and a fresh budget for each call would never stop a loop of
 * short statements.
 *
 * <p>The site that received the interrupt gets no time. A task that returns to that site is in a loop, and the loop's statements may be too
 * short for a cancel request to ever reach them.
 *
 * <p>The stack is needed because the calls alone are ambiguous. A loop that swallows exceptions makes the same calls as a {@code finally}
 * block that runs the same SQL, such as a status update. The loop's calls must still be rejected, whereas the calls in the {@code finally}
 * block must be allowed.
 */
public final class CleanupBudget {

    /** The maximum number of call sites. The cap stops recursive code, in which every call has a different stack. */
    private static final int MAX_SITES = 256;

    /** The innermost frames that are not part of a site, so that a Spring transaction begins and ends at the same one. */
    private static final List<String> PLUMBING =
            List.of("dev.braid.internal.", "dev.braid.spring.", "org.springframework.transaction.", "java.util.");

    private final Map<Long, Long> firstUse = new HashMap<>();
    private final Set<Long> interrupted = new HashSet<>();

    /** Returns the nanoseconds that remain for a call that starts now; zero or less if the call must not start. */
    public long remaining(long now, long cleanupNanos) {
        long site = callSite();
        if (interrupted.contains(site) || firstUse.size() == MAX_SITES) {
            return 0;
        }
        return cleanupNanos - (now - firstUse.computeIfAbsent(site, _ -> now));
    }

    /** Records that the current call was asked to stop. */
    public void onCallInterrupted() {
        interrupted.add(callSite());
    }

    private static long callSite() {
        return StackWalker.getInstance().walk(frames -> frames
                .dropWhile(frame -> PLUMBING.stream().anyMatch(frame.getClassName()::startsWith))
                .mapToLong(frame -> ((long) Objects.hash(frame.getClassName(), frame.getMethodName()) << 32) + frame.getByteCodeIndex())
                .reduce(0, (hash, frame) -> hash * 1_000_003 + frame));
    }
}
