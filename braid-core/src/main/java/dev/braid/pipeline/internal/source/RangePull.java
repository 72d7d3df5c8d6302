package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;

/** Emits the integers from {@code first}, inclusive, to {@code end}, exclusive. */
public final class RangePull extends SourcePull {

    private final long end;
    private long position;

    private RangePull(OpeningContext opening, long first, long end) {
        super(opening);
        this.position = first;
        this.end = end;
    }

    public static Stage of(long first, long end) {
        return StageDescription.source("range " + first + " to " + end, (opening, _) -> new RangePull(opening, first, end));
    }

    @Override
    public Object next() throws Exception {
        if (position >= end) {
            return Signal.END;
        }
        checkpoint();
        return emit(position++);
    }

    @Override
    public boolean isExhausted() {
        return position >= end;
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        boolean wanted = true;
        while (wanted && position < end) {
            checkpoint();
            wanted = to.push(emit(position++));
        }
    }

    @Override
    public void close(PipelineCloser closing) {}
}
