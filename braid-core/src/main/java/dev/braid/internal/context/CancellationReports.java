package dev.braid.internal.context;

import dev.braid.DeadlineExceededException;
import dev.braid.internal.text.SafeText;
import java.io.InterruptedIOException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.FileLockInterruptionException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes exceptions that merely report a cancellation from real failures. A cancelled task nearly always throws such a report. Under
 * guarantee P2, these reports are excluded from the caller's exception.
 */
public final class CancellationReports {

    /** The JDK's message when an interrupt closes the socket on which a virtual thread is blocked. */
    private static final String CLOSED_BY_INTERRUPT = "Closed by interrupt";

    /** The complete messages that libraries use to report an interrupt or a cancelled request in a generic exception type. */
    private static final String KNOWN_MESSAGES = CLOSED_BY_INTERRUPT
            + "|(?:sleep |operation |request |thread )?(?:interrupted|cancell?ed)\\.?" // HTTP clients, among others
            + "|#block(?:Optional\\((?:timeout)?\\))? has been interrupted" // Reactor adds this suppressed exception after an interrupt
            + "|#block terminated with an error" // Reactor adds this to any other exception, only to show the blocked stack
            + "|(?:ERROR: )?canceling statement due to user request(?s:\\n  \\w.*)?" // PostgreSQL; the driver adds lines of details
            + "|Statement cancelled due to client request" // MySQL's driver
            + "|(?:\\(conn=\\d+\\) )?Query execution was interrupted" // MySQL and MariaDB
            + "|(?s:Statement was canceled or the session timed out.* \\[57014-\\d+])" // H2, which includes the SQL text
            + "|ORA-01013: user requested cancel of current operation\\s*"
            + "|The query was canceled\\."; // SQL Server

    /** The message of the note that {@link #mark} adds. The note is a plain Throwable, so every member of a cluster can deserialize it. */
    private static final String MARK = "Braid cancelled this call because its task was cancelled";

    /** Compiled lazily, because a static initializer could run out of memory and would then never be retried. */
    private static volatile @Nullable Pattern knownMessages;

    /** Bounds the traversal of a cause chain, which may be circular. */
    private static final int MAX_CAUSES = 100;

    private CancellationReports() {}

    /** Returns whether {@code thrown} is an interrupt and nothing else, which is what nearly every cancelled task throws. */
    public static boolean isPlainInterrupt(Throwable thrown) {
        return thrown.getClass() == InterruptedException.class && thrown.getCause() == null && thrown.getSuppressed().length == 0;
    }

    /**
     * Marks each exception that Braid itself caused in the cause chain of {@code thrown}. Marked exceptions count as cancellation reports
     * regardless of their messages.
     */
    public static void mark(Throwable thrown, Predicate<Throwable> isCausedByBraid) {
        for (Throwable link : withCauses(thrown, null)) {
            if (isCausedByBraid.test(link) && !isMarked(link)) {
                var note = new Throwable(MARK);
                note.setStackTrace(new StackTraceElement[0]);
                link.addSuppressed(note);
            }
        }
    }

    private static boolean isMarked(Throwable thrown) {
        return Arrays.stream(thrown.getSuppressed()).map(SafeText::message).anyMatch(MARK::equals);
    }

    /**
     * Searches {@code thrown} and its causes for a JDK exception that reports an interrupt. Returns that exception, or null if there is
     * none.
     */
    public static @Nullable Throwable interruptIn(Throwable thrown) {
        if (isPlainInterrupt(thrown)) {
            return thrown;
        }
        for (Throwable link : withCauses(thrown, null).reversed()) {
            if (link.getClass().getClassLoader() == null && isReport(link)) {
                return link;
            }
        }
        return null;
    }

    /**
     * Returns the real failures in an exception that a cancelled task threw. The exception itself is the failure, unless it merely reports
     * the cancellation. In that case, the same test is applied to its suppressed exceptions and to those of its causes.
     *
     * <p>After an interrupt has closed a socket, the client's cleanup often fails with "Socket closed". That failure counts as a
     * cancellation report if it accompanies the exception that the interrupt caused. A {@code finally} block may have replaced that
     * exception, but the JDK leaves the interrupt status set, so the status counts as evidence too. Without such evidence, the socket is
     * assumed to have been closed by other code, which may indicate a bug.
     *
     * @param reason the task's cancellation cause; it is reported anyway, so the search skips it
     */
    public static List<Throwable> failuresIn(Throwable thrown, @Nullable Throwable reason) {
        if (Failures.holdsError(thrown, reason)) {
            return List.of(thrown);
        }
        List<Throwable> failures = new ArrayList<>();
        Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Throwable> pending = new ArrayDeque<>(List.of(thrown));
        while (!pending.isEmpty() && visited.size() <= Failures.MAX_VISITED) {
            Throwable next = pending.remove();
            if (next == reason || !visited.add(next)) {
                continue;
            }
            List<Throwable> chain = withCauses(next, reason);
            boolean causedByReason = reason != null && SafeText.cause(chain.getLast()) == reason;
            boolean onlyReports = causedByReason
                    || chain.stream().anyMatch(CancellationReports::isReport)
                    || (isClosedSocket(chain.getLast()) && wasClosedByInterrupt(thrown, reason));
            if (!onlyReports) {
                failures.add(next);
            } else {
                chain.stream()
                        .flatMap(link -> Arrays.stream(link.getSuppressed()))
                        .filter(Exception.class::isInstance) // Braid's own notes are plain Throwables
                        .forEach(pending::add);
            }
        }
        return List.copyOf(failures);
    }

    /** Returns {@code thrown} and its causes, up to but excluding {@code reason}. */
    private static List<Throwable> withCauses(Throwable thrown, @Nullable Throwable reason) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable link = thrown; link != null && link != reason && chain.size() < MAX_CAUSES; link = SafeText.cause(link)) {
            chain.add(link);
        }
        return chain;
    }

    private static boolean isReport(Throwable thrown) {
        return switch (thrown) {
            case SocketTimeoutException _ -> false; // extends InterruptedIOException, but does not signal an interrupt
            case InterruptedException _, InterruptedIOException _, ClosedByInterruptException _, FileLockInterruptionException _ -> true;
            case CancellationException _, DeadlineExceededException _ -> true;
            default -> isMarked(thrown) || knownMessages().matcher(Objects.requireNonNullElse(SafeText.message(thrown), "")).matches();
        };
    }

    private static boolean isClosedSocket(Throwable thrown) {
        return switch (SafeText.message(thrown)) {
            case "Socket closed", "Socket is closed" -> thrown instanceof SocketException;
            case "Attempting to read from a broken connection." -> true; // Jedis 7, when it closes a pipeline
            case null, default -> false;
        };
    }

    private static boolean wasClosedByInterrupt(Throwable thrown, @Nullable Throwable reason) {
        RunningTask task = CurrentContext.task();
        return (task != null && task.threwWithInterruptPending() && Thread.currentThread().isVirtual())
                || Failures.reachable(thrown, reason).stream().map(SafeText::message).anyMatch(CLOSED_BY_INTERRUPT::equals);
    }

    private static Pattern knownMessages() {
        Pattern compiled = knownMessages;
        if (compiled == null) {
            knownMessages = compiled = Pattern.compile(KNOWN_MESSAGES, Pattern.CASE_INSENSITIVE);
        }
        return compiled;
    }
}
