package dev.braid.pipeline.internal.source;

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
                    generator.feed(output);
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
