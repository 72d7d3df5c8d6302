package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Context;
import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.DrainSignal;
import dev.braid.internal.context.Failures;
import dev.braid.internal.host.Host;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The drain of a whole pipeline. Its sources throw, and its first parallel stages start no more tasks. The other stages treat that like any
 * failure of their input: they finish the elements that they have received, emit no partial totals, and then pass the exception on.
 *
 * <p>A source that is blocked in a read cannot throw. After a failure, such reads are aborted, because nothing else would end the run. That
 * happens only once no task is running, because an interrupted read could close a resource that the tasks share.
 */
public final class PipelineDrain {

    private final DrainSignal signal;
    private final BooleanSupplier hasRunningTask;

    /** The failures that have drained a stage. */
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** Whether a stage that drains on failure has been opened; written by the thread that opens it. */
    private volatile boolean expectsFailure;

    /** Written before the run starts. */
    private boolean hasTakenElement;

    /** The actions that abort a source's read. */
    @GuardedBy("this")
    private final Set<Runnable> readAborts = new LinkedHashSet<>(0);

    /** Null until there is a failure. */
    @GuardedBy("this")
    private @Nullable IdleWatchdog idleWatchdog;

    public PipelineDrain(Host host, BooleanSupplier hasRunningTask) {
        this.signal = new DrainSignal(host);
        this.hasRunningTask = hasRunningTask;
    }

    public DrainSignal signal() {
        return signal;
    }

    /** Records that the pipeline is given an element before it starts, and so must run even in a context that is already draining. */
    public void onElementTaken() {
        hasTakenElement = true;
    }

    boolean hasTakenElement() {
        return hasTakenElement;
    }

    /** Makes the reads that start from now on abortable. That slows them down, so it is not the default. */
    public void expectFailure() {
        expectsFailure = true;
    }

    public boolean expectsFailure() {
        return expectsFailure;
    }

    /** Registers an action that the timer thread repeats while a failed pipeline has no running task. */
    public synchronized Context.Registration onStalled(Runnable abortRead) {
        readAborts.add(abortRead);
        return () -> {
            synchronized (this) {
                return readAborts.remove(abortRead);
            }
        };
    }

    void start(Throwable cause) {
        signal.cancel(cause);
    }

    void startAfter(Throwable failure) {
        failures.add(failure);
        start(failure);
        synchronized (this) {
            idleWatchdog = idleWatchdog == null ? IdleWatchdog.start(signal.host(), hasRunningTask, this::abortReads) : idleWatchdog;
        }
    }

    private void abortReads() {
        List<Runnable> aborts;
        synchronized (this) {
            aborts = List.copyOf(readAborts);
        }
        aborts.forEach(Runnable::run);
    }

    /** Called when the pipeline's stages have finished. */
    public synchronized void close() {
        if (idleWatchdog != null) {
            idleWatchdog.stop();
        }
    }

    /** Makes {@code translation} stand for {@code failure}, if that has drained a stage. */
    public void onTranslated(Throwable failure, Throwable translation) {
        if (hasCaused(failure)) {
            failures.add(translation);
        }
    }

    /** Returns the first failure that has drained a stage, or null. */
    public @Nullable Throwable failure() {
        return failures.isEmpty() ? null : failures.getFirst();
    }

    /** Returns whether a source or stage threw {@code thrown} at the end of its drain. Other stages must then be allowed to finish too. */
    public boolean hasCaused(Throwable thrown) {
        return signal.isCauseOf(thrown) || failures.stream().anyMatch(failure -> failure == thrown);
    }

    /** Returns whether {@code thrown} merely reports that the drain has left work undone. */
    public boolean isReportedBy(Throwable thrown) {
        return signal.isCauseOf(thrown);
    }

    /** Returns {@code thrown}, or the real failures in it if it merely reports the drain. */
    public List<Throwable> failuresIn(Throwable thrown) {
        return isReportedBy(thrown) ? CancellationReports.failuresIn(thrown, signal.ownCause()) : List.of(thrown);
    }

    /** Returns which of the exceptions that have ended two inputs to pass on, with the other's failures suppressed in it. */
    public Throwable combine(@Nullable Throwable earlier, Throwable later) {
        if (earlier == null) {
            return later;
        }
        boolean prefersLater = isReportedBy(earlier) && !isReportedBy(later);
        Throwable kept = prefersLater ? later : earlier;
        Failures.suppress(kept, failuresIn(prefersLater ? earlier : later));
        return kept;
    }
}
