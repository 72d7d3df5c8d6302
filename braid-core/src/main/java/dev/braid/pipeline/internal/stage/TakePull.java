package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.Downstream;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;

/** Ends the stream after a given number of elements, without pulling an extra element. */
public final class TakePull extends FusedPull {

    private long remaining;

    private TakePull(Pull upstream, long count) {
        super(upstream);
        this.remaining = count;
    }

    public static Stage of(Stage input, long count) {
        if (count < 0) {
            throw new IllegalArgumentException("Pipeline.take(" + count + "): the number of elements must be at least 0");
        }
        return FusedStage.stoppingEarly("take " + count, input, (upstream, _) -> new TakePull(upstream, count));
    }

    @Override
    public Object next() throws Exception {
        if (remaining == 0) {
            return Signal.END;
        }
        Object next = upstream.next();
        if (next instanceof Signal) {
            return next;
        }
        remaining--;
        return emit(next);
    }

    @Override
    public boolean isExhausted() {
        return remaining == 0 || upstream.isExhausted();
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        if (remaining > 0) {
            upstream.pushTo(next -> {
                if (next instanceof Signal) {
                    return to.push(next);
                }
                remaining--;
                return to.push(emit(next)) && remaining > 0;
            });
        }
    }
}
