package dev.braid.pipeline.internal.stage;

import dev.braid.internal.run.PipelineDrain;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import java.util.List;

/** Ends a drain for a stage that cannot continue without one of its inputs. Closing the other inputs would interrupt their tasks. */
final class DrainedInputs {

    private DrainedInputs() {}

    /**
     * If an input has thrown {@code thrown} at the end of its drain, reads and discards the rest of the {@code others}. Returns the
     * exception to throw.
     *
     * @param ofOthers the context in which the others were opened, with an origin that only they use
     */
    static Throwable finishAfter(Throwable thrown, OpeningContext ofOthers, List<Pull> others) throws Exception {
        PipelineDrain drain = ofOthers.run().drain();
        if (!drain.hasCaused(thrown)) {
            return thrown;
        }
        ofOthers.origin().onReaderStopped();
        Throwable combined = thrown;
        for (Pull other : others) {
            try {
                for (Object next = other.next(); next != Signal.END; next = other.next()) {
                    Ownership.release(next);
                }
            } catch (Throwable t) {
                combined = drain.combine(combined, t);
            }
        }
        return combined;
    }
}
