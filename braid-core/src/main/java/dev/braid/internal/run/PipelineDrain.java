package dev.braid.internal.run;

import dev.braid.internal.context.DrainSignal;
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

    public PipelineDrain(Host host) {
        this.signal = new DrainSignal(host);
    }

    public DrainSignal signal() {
        return signal;
    }

    void start(Throwable cause) {
        signal.cancel(cause);
    }

    void startAfter(Throwable failure) {
        failures.add(failure);
        start(failure);
    }

    /** Returns the first failure that has drained a stage, or null. */
    public @Nullable Throwable failure() {
        return failures.isEmpty() ? null : failures.getFirst();
    }

    /** Returns whether a source or stage threw {@code thrown} at the end of its drain. Other stages must then be allowed to finish too. */
    public boolean hasCaused(Throwable thrown) {
        return signal.isCauseOf(thrown) || failures.stream().anyMatch(failure -> failure == thrown);
    }
}
