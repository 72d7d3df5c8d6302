package dev.braid.pipeline.internal.stage;

import dev.braid.TaskConsumer;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.Gate;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.SheddingQueue;
import dev.braid.pipeline.internal.graph.SheddingQueue.Shed;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageTask;
import dev.braid.pipeline.internal.graph.Wait;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A buffer that drops elements when it is full, instead of blocking upstream. Dropped elements are counted and passed to a consumer. Only
 * failed elements wait for free space.
 */
public final class SheddingBufferPull extends Pull {

    private final Pull input;
    private final Segment inputSegment;
    private final Segment segment;
    private final Gate gate = new Gate();
    private final SheddingQueue queue;
    private final TaskConsumer<Object, Exception> onDropped;
    private final StageTask task;

    private SheddingBufferPull(OpeningContext opening, Stage upstream, int capacity, Shed shed, TaskConsumer<Object, Exception> onDropped) {
        this.inputSegment = opening.newSegment();
        this.input = opening.withSegment(inputSegment).open(upstream);
        this.segment = opening.segment();
        this.queue = new SheddingQueue(capacity, shed, gate);
        this.onDropped = onDropped;
        this.task = new StageTask(opening, inputSegment, "buffer", this::feed, gate::wake);
    }

    public static Stage of(Stage input, int capacity, Shed shed, TaskConsumer<Object, Exception> onDropped) {
        ArgumentChecks.atLeastOne(capacity, "buffer", "the capacity");
        String label = "buffer " + capacity + (shed == Shed.OLDEST ? " drop oldest" : " drop newest");
        return StageDescription.of(label, input, (opening, _) -> new SheddingBufferPull(opening, input, capacity, shed, onDropped));
    }

    private boolean feed() throws Exception {
        for (Object next = input.next(); next != Signal.END; next = input.next()) {
            Object dropped = queue.put(next, inputSegment);
            if (dropped != null) {
                countDropped();
                onDropped.accept(Ownership.receive(dropped));
            }
        }
        return true;
    }

    @Override
    public Object next() throws Exception {
        task.startOnce();
        while (true) {
            boolean inputEnded = task.isEnded(); // read before polling: if the flag is set, an empty queue stays empty
            Object next = queue.poll();
            if (next != null) {
                return forward(next);
            }
            if (inputEnded) {
                task.finish();
                return Signal.END;
            }
            BooleanSupplier ready = () -> queue.size() > 0 || task.isEnded();
            segment.await(gate, ready, Wait.forElement(ready, List.of(inputSegment)));
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        task.close(closing);
        queue.close(closing);
        input.close(closing);
    }

    @Override
    public int waiting() {
        return queue.size();
    }
}
