package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.PrefetchingPull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Collects elements into lists. A list is complete when it is full, or when a given time has passed since its first element was added. */
public final class TimedBatchPull extends PrefetchingPull {

    private final long maxNanos;
    private final BatchBuffer batch;

    private TimedBatchPull(OpeningContext opening, Stage input, BatchSize size, long maxNanos) {
        super(opening, "batch", input);
        this.batch = new BatchBuffer(size, new ElementFailures(size.method(), ElementFailures.UNCOUNTED, opening.failureHandling()));
        this.maxNanos = maxNanos;
    }

    public static Stage of(Stage input, BatchSize size, Duration time) {
        long nanos = ArgumentChecks.nanos(time, size.method(), "time");
        return StageDescription.of(size.label() + " or " + time, input, (opening, _) -> new TimedBatchPull(opening, input, size, nanos));
    }

    @Override
    public Object next() throws Exception {
        batch.pullFirst(this::take);
        Host host = CurrentContext.host();
        long due = host.nanoTime() + maxNanos;
        return forward(batch.next(() -> take(due - host.nanoTime())));
    }

    @Override
    public @Nullable Object takePartialBatch() {
        return batch.takePartial();
    }

    @Override
    public void close(PipelineCloser closing) {
        batch.close(closing);
        super.close(closing);
    }

    @Override
    public int waiting() {
        return super.waiting() + batch.waiting();
    }
}
