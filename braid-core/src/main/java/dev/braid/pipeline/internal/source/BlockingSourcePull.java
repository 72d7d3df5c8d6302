package dev.braid.pipeline.internal.source;

import dev.braid.internal.run.PipelineDrain;
import dev.braid.internal.stream.AbortableReads;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import org.jspecify.annotations.Nullable;

/** A source whose read runs user code or I/O, and may block forever. If a failure can drain the pipeline, its reads are abortable. */
abstract class BlockingSourcePull extends SourcePull {

    private final PipelineDrain drain;

    /** Null until a read must be abortable. Used by the pulling thread, and by the thread that closes the source. */
    private @Nullable AbortableReads reads;

    // Used by the pulling thread.
    private boolean hasStarted;
    private boolean isExpandedElsewhere;

    BlockingSourcePull(OpeningContext opening) {
        super(opening);
        this.drain = opening.run().drain();
    }

    /** Returns the next element, or the end signal. */
    abstract Object read() throws Exception;

    @Override
    public final Object next() throws Exception {
        checkpoint();
        if (!hasStarted) { // the stages downstream are open by now
            hasStarted = true;
            isExpandedElsewhere = opening().origin().isExpandedOutside(opening().segment());
        }
        return forward(isExpandedElsewhere || drain.expectsFailure() ? readAbortably() : read());
    }

    @Override
    public void close(PipelineCloser closing) {
        if (reads != null) {
            reads.close();
        }
    }

    private Object readAbortably() throws Exception {
        if (reads != null && !reads.isForCurrentContext()) { // branches take turns reading, each in its own context
            reads.close();
            reads = null;
        }
        AbortableReads current = reads == null ? new AbortableReads(opening().run().monitor(), opening()::isDraining) : reads;
        reads = current;
        Object next = current.call(this::read);
        if (next == Signal.END && current.isAborted()) { // the source may have mistaken the interrupt for its end
            throw drain.signal().exception();
        }
        return next;
    }
}
