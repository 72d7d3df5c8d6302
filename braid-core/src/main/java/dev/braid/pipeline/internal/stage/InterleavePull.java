package dev.braid.pipeline.internal.stage;

import dev.braid.internal.run.PipelineDrain;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Returns one element from each input in turn. When an input is exhausted or drained, the others continue. */
public final class InterleavePull extends Pull {

    private final List<Pull> inputs;
    private final List<Pull> open;
    private final PipelineDrain drain;
    private int turn;

    /** The exception with which inputs have ended their part of a drain, or null. */
    private @Nullable Throwable drained;

    private InterleavePull(OpeningContext opening, List<Pull> inputs) {
        this.drain = opening.run().drain();
        this.inputs = inputs;
        this.open = new ArrayList<>(inputs);
    }

    public static Stage of(List<Stage> inputs) {
        return StageDescription.of("interleave", inputs, (opening, _) -> new InterleavePull(opening, opening.openAll(inputs)));
    }

    @Override
    public Object next() throws Exception {
        while (!open.isEmpty()) {
            turn = turn < open.size() ? turn : 0;
            Object next = read(open.get(turn));
            if (next != Signal.END) {
                turn++;
                return forward(next);
            }
            // Close the exhausted input now. Otherwise, a task that feeds it might block forever on a full buffer.
            PipelineCloser.close(open.remove(turn)).throwFailure();
        }
        if (drained != null) {
            throw StageFailures.sneakyThrow(drained);
        }
        return Signal.END;
    }

    private Object read(Pull input) throws Exception {
        try {
            return input.next();
        } catch (Throwable t) {
            if (!drain.hasCaused(t)) {
                throw t;
            }
            drained = drain.combine(drained, t);
            return Signal.END;
        }
    }

    @Override
    public void close(PipelineCloser closing) {
        closing.addSecondary(drained);
        inputs.forEach(input -> input.close(closing));
    }
}
