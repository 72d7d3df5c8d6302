package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.util.ArrayList;
import java.util.List;

/** Returns one element from each input in turn. When an input is exhausted, the others continue. */
public final class InterleavePull extends Pull {

    private final List<Pull> inputs;
    private final List<Pull> open;
    private int turn;

    private InterleavePull(List<Pull> inputs) {
        this.inputs = inputs;
        this.open = new ArrayList<>(inputs);
    }

    public static Stage of(List<Stage> inputs) {
        return StageDescription.of("interleave", inputs, (opening, _) -> new InterleavePull(opening.openAll(inputs)));
    }

    @Override
    public Object next() throws Exception {
        while (!open.isEmpty()) {
            turn = turn < open.size() ? turn : 0;
            Object next = open.get(turn).next();
            if (next != Signal.END) {
                turn++;
                return forward(next);
            }
            // Close the exhausted input now. Otherwise, a task that feeds it might block forever on a full buffer.
            PipelineCloser.close(open.remove(turn)).throwFailure();
        }
        return Signal.END;
    }

    @Override
    public void close(PipelineCloser closing) {
        inputs.forEach(input -> input.close(closing));
    }
}
