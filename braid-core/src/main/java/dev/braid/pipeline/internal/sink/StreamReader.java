package dev.braid.pipeline.internal.sink;

import dev.braid.internal.stream.ReaderKind;
import dev.braid.internal.stream.ResultSource;
import dev.braid.internal.stream.ResultSpliterator;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.PipelineDescription;
import java.util.Spliterator;
import java.util.stream.Stream;

/** Reads the elements of a pipeline for a Java stream. */
public final class StreamReader implements ResultSource {

    private final Gate gate;
    private final Outlet outlet;

    private StreamReader(Gate gate, Outlet outlet) {
        this.gate = gate;
        this.outlet = outlet;
    }

    /** Returns a stream whose first read starts the pipeline. */
    @SuppressWarnings("unchecked") // the caller knows the type of the pipeline's elements
    public static <T> Stream<T> of(PipelineDescription pipeline) {
        Gate gate = new Gate();
        Outlet outlet = new Outlet(pipeline, gate);
        return ResultSpliterator.of(outlet.newRun(ReaderKind.STREAM, new StreamReader(gate, outlet)), Spliterator.ORDERED);
    }

    @Override
    public Object take() throws InterruptedException {
        for (Object next = outlet.poll(); ; next = outlet.poll()) {
            if (next != null) {
                return next;
            }
            outlet.beforeWaiting();
            gate.await(outlet::isReady);
        }
    }
}
