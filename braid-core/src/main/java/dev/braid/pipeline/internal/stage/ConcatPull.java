package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.Truncation;
import java.util.List;

/**
 * Returns the elements of several inputs, one input at a time. After a truncated branch or group, only other branches follow. An input with
 * a source of its own might be a trailer, which would make the output look complete.
 */
public final class ConcatPull extends Pull {

    private final List<Stage> stages;
    private final List<Pull> inputs;
    private final Truncation truncation;
    private int current;

    private ConcatPull(OpeningContext opening, List<Stage> stages) {
        this.stages = stages;
        this.truncation = opening.newTruncation();
        this.inputs = opening.withTruncation(truncation).openAll(stages);
    }

    /**
     * Describes a concatenation. Nested concatenations are flattened, so that a program can concatenate any number of pipelines in a loop.
     */
    public static Stage of(List<Stage> parts) {
        return StageDescription.of(
                "concat",
                parts,
                (opening, _) -> new ConcatPull(opening, StageDescription.flatten("concat", parts)),
                Trait.ASSOCIATIVE);
    }

    @Override
    public Object next() throws Exception {
        while (current < inputs.size()) {
            Object next = inputs.get(current).next();
            if (next != Signal.END) {
                return forward(next);
            }
            PipelineCloser.close(inputs.get(current++)).throwFailure();
            while (current < inputs.size() && !truncation.isInputComplete() && !BranchingStages.readsBranchOrGroup(stages.get(current))) {
                current++;
            }
        }
        return Signal.END;
    }

    @Override
    public void close(PipelineCloser closing) {
        inputs.forEach(input -> input.close(closing));
    }
}
