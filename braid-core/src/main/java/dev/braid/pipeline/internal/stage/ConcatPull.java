package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.List;

/** Returns the elements of several inputs, one input at a time. */
public final class ConcatPull extends Pull {

    private final List<Pull> inputs;
    private int current;

    private ConcatPull(List<Pull> inputs) {
        this.inputs = inputs;
    }

    /**
     * Describes a concatenation. Nested concatenations are flattened, so that a program can concatenate any number of pipelines in a loop.
     */
    public static Stage of(List<Stage> parts) {
        return StageDescription.of(
                "concat",
                parts,
                (opening, _) -> new ConcatPull(opening.openAll(StageDescription.flatten("concat", parts))),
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
        }
        return Signal.END;
    }

    @Override
    public void close(PipelineCloser closing) {
        inputs.forEach(input -> input.close(closing));
    }
}
