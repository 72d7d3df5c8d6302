package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import org.jspecify.annotations.Nullable;

/** Collects elements into batches. When the input ends or fails, any partial batch is emitted first. */
public final class BatchPull extends FusedPull {

    private final BatchBuffer batch;

    private BatchPull(Pull upstream, BatchBuffer batch) {
        super(upstream);
        this.batch = batch;
    }

    public static Stage of(Stage input, BatchSize size) {
        return new FusedStage(size.label(), input, (upstream, handling) ->
                new BatchPull(upstream, new BatchBuffer(size, new ElementFailures(size.method(), upstream, handling))));
    }

    @Override
    public Object next() throws Exception {
        return forward(batch.next(upstream::next));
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
        return batch.waiting();
    }
}
