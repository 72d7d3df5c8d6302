package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.LaneMerger;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.ArrayList;
import java.util.List;

/** Returns the elements of several inputs as they arrive. Each input is pulled by its own task. */
public final class MergePull extends Pull {

    private final LaneMerger merger;
    private final List<Pull> inputs = new ArrayList<>();

    private MergePull(OpeningContext opening, int capacity, List<Stage> stages) {
        merger = new LaneMerger(opening, "merge", capacity);
        for (Stage stage : stages) {
            inputs.add(merger.add(stage));
        }
    }

    /** Describes a merge. Nested merges are flattened, so building a merge in a loop costs no more than merging all inputs at once. */
    public static Stage of(List<Stage> parts) {
        return StageDescription.of(
                "merge",
                parts,
                (opening, capacity) -> new MergePull(opening, capacity, StageDescription.flatten("merge", parts)),
                Trait.ASSOCIATIVE,
                Trait.FILLED_BY_TASK);
    }

    @Override
    public Object next() throws Exception {
        return forward(merger.next());
    }

    @Override
    public void close(PipelineCloser closing) {
        merger.close(closing);
        inputs.forEach(input -> input.close(closing));
    }

    @Override
    public int waiting() {
        return merger.waiting();
    }
}
