package dev.braid.internal.run;

import dev.braid.internal.context.CancellationReports;
import dev.braid.internal.context.DrainSignal;
import dev.braid.internal.context.Failures;
import dev.braid.internal.host.Host;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/**
 * The drain of a whole pipeline. Its sources throw, and its first parallel stages start no more tasks. The other stages treat that like any
 * failure of their input: they finish the elements that they have received, emit no partial totals, and then pass the exception on.
 */
public final class PipelineDrain {

    private final DrainSignal signal;

    /** The failures that have drained a stage. */
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();

    /** Whether a source has been opened whose read only a cancellation can abort; written by the thread that opens it. */
    private volatile boolean hasBlockingSource;

    /** Written before the run starts. */
    private boolean hasTakenElement;

    public PipelineDrain(Host host) {
        this.signal = new DrainSignal(host);
    }

    public DrainSignal signal() {
        return signal;
    }

    public void onBlockingSourceOpened() {
        hasBlockingSource = true;
    }

    boolean hasBlockingSource() {
        return hasBlockingSource;
    }

    /** Records that the pipeline is given an element before it starts, and so must run even in a context that is already draining. */
    public void onElementTaken() {
        hasTakenElement = true;
    }

    boolean hasTakenElement() {
        return hasTakenElement;
    }

    void start(Throwable cause) {
        signal.cancel(cause);
    }

    void startAfter(Throwable failure) {
        failures.add(failure);
        start(failure);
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
