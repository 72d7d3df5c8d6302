package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.Failures;
import dev.braid.internal.run.PipelineDrain;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import java.util.List;

/** Ends a drain for a stage that cannot continue without one of its inputs. Closing the other inputs would interrupt their tasks. */
final class DrainedInputs {

    private DrainedInputs() {}

    /** If an input has thrown {@code thrown} at the end of its drain, reads and discards the rest of the {@code others}. */
    static void finishAfter(Throwable thrown, OpeningContext opening, List<Pull> others) throws Exception {
        PipelineDrain drain = opening.run().drain();
        if (!opening.isDraining() || !drain.hasCaused(thrown)) {
            return;
        }
        for (Pull other : others) {
            try {
                for (Object next = other.next(); next != Signal.END; next = other.next()) {
                    Ownership.release(next);
                }
            } catch (Exception e) {
                if (!drain.hasCaused(e)) {
                    throw e;
                }
                Failures.suppress(thrown, List.of(e));
            }
        }
    }
}
