package dev.braid.internal.run;

import dev.braid.CancelledException;
import dev.braid.TaskTimeoutException;
import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.ChannelAccess;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.Failures;
import dev.braid.internal.text.SafeText;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Makes a run throw a producer's own exception, rather than the {@code ChannelClosedException} that it causes in a receiver.
 *
 * <p>A failing producer closes its channel before its exception reaches the run, so a receiver can fail first and cancel the run. This
 * class leaves that race alone, and chooses the exception after the join, when the race no longer matters:
 * <ol>
 * <li>Before it closes the channel, the producer leaves a {@link CloseCause} with its task or block. If that code returns normally, it has
 *     handled the failure, and the record is dropped.
 * <li>If it throws, the record moves to its run, even if the task counts as cancelled by then.
 * <li>A run that throws leaves its records with the calling task or block, to which the same steps then apply.
 * <li>If a run's exception was caused by a channel for which the run has a record, the producer's exception replaces it.
 * </ol>
 *
 * <p>Closing the channel only after the failure has been recorded would be simpler, and so would holding back the receiver's failure. But
 * both deadlock if the producer catches its exception, and then waits for something that depends on the receiver.
 */
public final class ProducerFailures {

    /** Bounds the traversal of a cause chain, which may be circular. */
    private static final int MAX_CAUSES = 10_000;

    private final RunContext context;
    private final Drainer drainer;

    /** The records, most recent first. Created and modified under the lock; null in most runs, which then need no lock. */
    private volatile @Nullable Deque<CloseCause> records;

    ProducerFailures(RunContext context, Drainer drainer) {
        this.context = context;
        this.drainer = drainer;
    }

    /** Records that the calling code is about to close a channel with {@code cause}, and then to throw. Never throws. */
    public static void beforeClosingWith(Throwable cause) {
        try {
            InterruptTarget producer = InterruptTarget.ofCaller();
            if (producer != null) {
                // The producer has handled its earlier failures, except those that have led to this one.
                List<Throwable> chain = withCauses(cause);
                List<CloseCause> open = new ArrayList<>(producer.closeCauses());
                open.removeIf(earlier -> earlier.cause() == cause || !contains(chain, earlier.cause()));
                open.add(new CloseCause(cause, cause));
                producer.setCloseCauses(open);
            }
        } catch (Throwable noMemoryOrStack) {
            // The channel must still be closed. At worst, the run throws a receiver's exception, which has the failure as its cause.
        }
    }

    /** Takes over the records of this run's task or block, which has thrown. Called by its thread, once the run has seen the exception. */
    public void onThrew(InterruptTarget producer, Throwable thrown) {
        if (producer.closeCauses().isEmpty()) {
            return;
        }
        try {
            takeOver(producer.closeCauses(), thrown, context.ownCause() == null ? drainer.cause() : context.ownCause());
        } catch (Throwable noMemoryOrStack) {
            // The run must still be joined. At worst, it throws a receiver's exception.
        }
    }

    private void takeOver(List<CloseCause> ofProducer, Throwable thrown, @Nullable Throwable stopCause) {
        for (CloseCause closed : ofProducer) {
            Throwable own = replaces(thrown, closed.cause(), stopCause) ? thrown : closed.thrown();
            if (own instanceof InterruptedException) {
                own = Exceptions.foreignInterrupt("the producer of a channel", own);
            }
            add(new CloseCause(closed.cause(), own), stopCause);
        }
    }

    /** Returns false if {@code thrown} is only a consequence of the closed channel, such as an interrupt during the producer's cleanup. */
    private static boolean replaces(Throwable thrown, Throwable cause, @Nullable Throwable stopCause) {
        List<Throwable> chain = withCauses(thrown);
        if (chain.stream().anyMatch(link -> isClosedWith(link, cause))) {
            return false;
        }
        return contains(chain, cause)
                || thrown instanceof TaskTimeoutException
                || contains(CancellationReports.failuresIn(thrown, stopCause), thrown);
    }

    /** A run that tolerates failures may never finish, so it forgets old records. One that is stopping gets a bounded number of them. */
    private synchronized void add(CloseCause closed, @Nullable Throwable stopCause) {
        Deque<CloseCause> known = records;
        if (known == null) {
            records = known = new ArrayDeque<>();
        }
        known.addFirst(closed);
        if (stopCause == null && known.size() > Failures.MAX_SUPPRESSED) {
            known.removeLast();
        }
    }

    /** Leaves this run's records with the calling task or block, which has closed the run or is about to get its exception. */
    public void forwardToCaller() {
        InterruptTarget caller = records == null ? null : InterruptTarget.ofCaller();
        if (caller != null) {
            caller.setCloseCauses(snapshot().stream().map(this::asThrownToCaller).toList());
        }
    }

    /** A pipeline declares no checked exceptions, and wraps them instead. */
    private CloseCause asThrownToCaller(CloseCause closed) {
        return context.pipeline() != null && closed.thrown() instanceof Exception exception
                ? new CloseCause(closed.cause(), Exceptions.unchecked(exception))
                : closed;
    }

    /**
     * Returns the exception of the producer that has caused {@code failure} by closing a channel, or else {@code failure}. In a chain of
     * channels, that is the first producer that belongs to this run. Called when no task is running. Never throws.
     */
    public Throwable originOf(Throwable failure) {
        if (records == null) {
            return failure;
        }
        try {
            List<CloseCause> known = snapshot();
            List<Throwable> chain = withCauses(failure);
            for (int i = chain.size() - 1; i >= 0; i--) {
                for (CloseCause closed : known) {
                    if (reports(chain.get(i), closed)) {
                        Failures.suppress(closed.thrown(), cleanupFailuresIn(chain.subList(0, i + 1)));
                        return closed.thrown();
                    }
                }
            }
        } catch (Throwable noMemoryOrStack) {
            // The caller gets the receiver's exception, which has the producer's as its cause.
        }
        return failure;
    }

    /** If the producer wins the race, a receiver in a scope's block gets the cancellation instead, and may wrap it just the same. */
    private static boolean reports(Throwable link, CloseCause closed) {
        return isClosedWith(link, closed.cause()) || (link instanceof CancelledException && SafeText.cause(link) == closed.thrown());
    }

    private static boolean isClosedWith(Throwable link, Throwable cause) {
        return ChannelAccess.isClosedException(link) && SafeText.cause(link) == cause;
    }

    private static List<Throwable> cleanupFailuresIn(List<Throwable> ofReceiver) {
        return ofReceiver.stream()
                .flatMap(link -> Arrays.stream(link.getSuppressed()))
                .filter(suppressed -> suppressed instanceof Exception || suppressed instanceof Error) // Braid's notes are plain Throwables
                .toList();
    }

    private synchronized List<CloseCause> snapshot() {
        Deque<CloseCause> known = records;
        return known == null ? List.of() : List.copyOf(known);
    }

    private static List<Throwable> withCauses(Throwable thrown) {
        List<Throwable> chain = new ArrayList<>();
        for (Throwable link = thrown; link != null && chain.size() < MAX_CAUSES; link = SafeText.cause(link)) {
            chain.add(link);
        }
        return chain;
    }

    /** Compares by identity, because an exception may override {@code equals}. */
    private static boolean contains(List<Throwable> all, Throwable wanted) {
        return all.stream().anyMatch(each -> each == wanted);
    }
}
