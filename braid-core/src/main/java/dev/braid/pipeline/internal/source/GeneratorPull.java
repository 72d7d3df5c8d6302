package dev.braid.pipeline.internal.source;

import dev.braid.Context;
import dev.braid.internal.context.CurrentContext;
import dev.braid.pipeline.internal.graph.LaneMerger;
import dev.braid.pipeline.internal.graph.LateReader;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.concurrent.locks.ReentrantLock;

/** Emits the elements of a generator, which runs in its own task. */
public final class GeneratorPull extends Pull {

    private final LaneMerger merger;
    private final LateReader reader;

    private GeneratorPull(OpeningContext opening, int capacity, LaneMerger.Feeder generator) {
        merger = new LaneMerger(opening, "generate", capacity);
        Segment segment = opening.newSegment();
        reader = opening.withSegment(segment).newLateReader();
        merger.add(
                output -> {
                    feed(generator, output);
                    reader.end();
                },
                segment);
    }

    public static Stage of(LaneMerger.Feeder generator) {
        return StageDescription.source(
                "generate",
                (opening, capacity) -> new GeneratorPull(opening, capacity, generator),
                Trait.UNREPEATABLE,
                Trait.READS_LATER,
                Trait.FILLED_BY_TASK);
    }

    private void feed(LaneMerger.Feeder generator, LaneMerger.Output output) throws Exception {
        var shared = new SharedOutput(output);
        try (Context.Registration _ = CurrentContext.node().onCancelled(() -> {
            shared.stopped = true;
            merger.closeLanes();
        })) {
            generator.feed(shared);
        }
    }

    /** Lets several threads emit, as callbacks often do. Braid cannot interrupt them, so closing the lane releases those that wait. */
    private static final class SharedOutput implements LaneMerger.Output {

        private final LaneMerger.Output lane;

        /** Held by the thread that emits, because a lane allows one writer at a time. */
        private final ReentrantLock writing = new ReentrantLock();

        /** Whether the generator's task was cancelled; written by the cancelling thread. */
        private volatile boolean stopped;

        SharedOutput(LaneMerger.Output lane) {
            this.lane = lane;
        }

        @Override
        public void put(Object element) throws InterruptedException {
            if (!writing.tryLock()) {
                writing.lockInterruptibly();
            }
            try {
                lane.put(element);
            } finally {
                writing.unlock();
            }
            // An unrelated thread, such as a shared event dispatcher, would take the exception as a request to stop.
            if (stopped && Context.current().isCancelled()) {
                throw new InterruptedException("the pipeline needs no more elements");
            }
        }
    }

    @Override
    public Object next() throws Exception {
        Object next = merger.next();
        return next == Signal.END ? next : emit(next);
    }

    @Override
    public void close(PipelineCloser closing) {
        merger.close(closing);
        reader.close();
    }

    @Override
    public int waiting() {
        return merger.waiting();
    }
}
