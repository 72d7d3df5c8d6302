package dev.braid.pipeline.internal.source;

import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Segment;

/** A source whose read runs user code or I/O, and may block until it is cancelled. */
abstract class BlockingSourcePull extends SourcePull {

    private final Segment segment;

    BlockingSourcePull(OpeningContext opening) {
        super(opening);
        this.segment = opening.segment();
        opening.run().drain().onBlockingSourceOpened();
    }

    /** Returns the next element, or the end signal. */
    abstract Object read() throws Exception;

    @Override
    public final Object next() throws Exception {
        checkpoint();
        segment.onReadStarted();
        try {
            return forward(read());
        } finally {
            segment.onReadFinished();
        }
    }

    @Override
    public void close(PipelineCloser closing) {}
}
