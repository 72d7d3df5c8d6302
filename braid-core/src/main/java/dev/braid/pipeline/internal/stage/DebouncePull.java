package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.DeferredSignal;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.PrefetchingPull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;

/** Emits an element once a given time has passed without a newer element. The last element is always emitted. */
public final class DebouncePull extends PrefetchingPull {

    private final long quietNanos;
    private final DeferredSignal deferred = new DeferredSignal();
    private final LatestElement latest = new LatestElement();

    /** The time at which the held element is emitted unless another one arrives, in nanoseconds on the host's clock. */
    private long quietEnd;

    private DebouncePull(OpeningContext opening, Stage input, long quietNanos) {
        super(opening, "debounce", input);
        this.quietNanos = quietNanos;
    }

    public static Stage of(Stage input, Duration quiet) {
        long nanos = ArgumentChecks.nanos(quiet, "debounce", "quiet");
        return StageDescription.of("debounce " + quiet, input, (opening, _) -> new DebouncePull(opening, input, nanos));
    }

    @Override
    public Object next() throws Exception {
        Host host = CurrentContext.host();
        long now = host.nanoTime();
        while (true) {
            Object ready = latest.poll();
            if (ready != null) {
                return forward(ready);
            }
            if (deferred.isPending()) {
                return deferred.release();
            }
            long remaining = quietEnd - now;
            Object next = deferred.next(() -> latest.isHolding() ? take(remaining) : take());
            now = host.nanoTime();
            if (next != null) {
                Ownership.skip(latest.add(next));
                quietEnd = now + quietNanos;
            } else if (deferred.isFailedElement()) {
                latest.add(deferred.release());
                boolean isFlooded = latest.readyCount() > 0; // take() may never time out while failed elements keep arriving
                if (isFlooded && now - quietEnd >= 0) {
                    latest.flush();
                }
            } else {
                latest.flush();
            }
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        latest.close(closing);
        deferred.close(closing);
        super.close(closing);
    }
}
