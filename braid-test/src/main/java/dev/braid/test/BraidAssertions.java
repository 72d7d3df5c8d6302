package dev.braid.test;

import dev.braid.Context;
import dev.braid.Outcome;
import dev.braid.TaskRunnable;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.test.internal.Exceptions;
import dev.braid.test.internal.LeakTrackingHost;
import java.time.Duration;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;

/** Assertions for outcomes, recorded events and leaks. A failed assertion throws an {@link AssertionError}. */
public final class BraidAssertions {

    private BraidAssertions() {}

    /** Returns assertions on outcomes, such as the result of {@code FanOut.outcomes}. */
    public static OutcomesAssert assertOutcomes(Collection<? extends Outcome<?>> outcomes) {
        return new OutcomesAssert(outcomes);
    }

    /** Returns assertions on the events that {@code observer} has recorded so far. */
    public static RecordingAssert assertRecorded(RecordingObserver observer) {
        return assertRecorded(observer.recording());
    }

    /** Returns assertions on a recording, which may be a filtered one, such as the result of {@link Recording#of(String)}. */
    public static RecordingAssert assertRecorded(Recording recording) {
        return new RecordingAssert(recording);
    }

    /**
     * Runs {@code block} on the calling thread, in real time, and asserts that it leaks no Braid threads or timers. Threads that are about
     * to exit get a few seconds to do so. {@link VirtualTime#run} performs this check automatically.
     *
     * @throws AssertionError if a thread or timer leaked; if the block also threw, this error is attached to the block's exception as a
     *     suppressed exception
     * @throws IllegalStateException if called inside a task or {@link Context#call}, where new threads cannot be tracked
     * @throws X if the block throws it; the exception is not wrapped
     */
    public static <X extends Exception> void assertNothingLeaks(TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        var host = new LeakTrackingHost(Host.CURRENT.orElse(SystemHost.INSTANCE));
        try {
            ScopedValue.where(Host.CURRENT, host).call(() -> {
                requireWatched(host);
                block.run();
                return true;
            });
        } catch (Throwable t) {
            leak(host).ifPresent(t::addSuppressed);
            throw Exceptions.<X>sneakyThrow(t);
        }
        Optional<AssertionError> leak = leak(host);
        if (leak.isPresent()) {
            throw leak.get();
        }
    }

    private static Optional<AssertionError> leak(LeakTrackingHost host) {
        String leaks = host.describeLeaks();
        return leaks.isEmpty()
                ? Optional.empty()
                : Optional.of(new AssertionError("the block finished, but leaked the following:\n" + leaks));
    }

    /**
     * Throws if the caller is already inside a context. Such a context keeps its own host, so {@code host} could not track the threads
     * started in that context.
     */
    private static void requireWatched(LeakTrackingHost host) {
        var _ = Context.shielded().withTimeout(Duration.ofDays(1)); // computing a deadline reads the clock of the host in use
        if (!host.isClockRead()) {
            throw new IllegalStateException("assertNothingLeaks cannot be called inside a task or Context.call; wrap the whole run");
        }
    }
}
