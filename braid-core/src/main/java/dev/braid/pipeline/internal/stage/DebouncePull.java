package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.DeferredSignal;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.PrefetchingPull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Returns an element once no other has followed it for a given time, and always the last one. */
public final class DebouncePull extends PrefetchingPull {

    private final long quietNanos;
    private final DeferredSignal deferred = new DeferredSignal();

    /** The element that is returned unless another one follows it in time. */
    private @Nullable Object candidate;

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
        if (deferred.isWaiting()) {
            return deferred.release();
        }
        Object last = deferred.next(this::take);
        if (last == null) {
            return deferred.release();
        }
        candidate = last;
        for (Object next = takeSoon(); next != null; next = takeSoon()) {
            Ownership.release(last);
            candidate = last = next;
        }
        candidate = null;
        return emit(last);
    }

    /** Returns the next element; null if none arrives in time. */
    private @Nullable Object takeSoon() throws Exception {
        return deferred.next(() -> take(quietNanos));
    }

    @Override
    public void close(PipelineCloser closing) {
        closing.release(candidate);
        deferred.close(closing);
        super.close(closing);
    }
}
