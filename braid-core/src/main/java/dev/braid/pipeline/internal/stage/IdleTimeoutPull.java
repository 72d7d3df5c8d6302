package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.text.Durations;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.Backpressure;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PrefetchingPull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;

/**
 * Fails if its reader waits too long for an element. The task that reads the input may still be blocked at that point. That task is
 * cancelled when the run terminates.
 *
 * <p>In a branch or a group, elements also stop coming while the splitter is blocked on a slow sibling. That is backpressure and says
 * nothing about the source, so the idle time is measured from the end of such a wait.
 */
public final class IdleTimeoutPull extends PrefetchingPull {

    private final OpeningContext opening;
    private final Duration silence;
    private final long silenceNanos;

    private IdleTimeoutPull(OpeningContext opening, Stage input, Duration silence, long silenceNanos) {
        super(opening, "idleTimeout", input);
        this.opening = opening;
        this.silence = silence;
        this.silenceNanos = silenceNanos;
    }

    public static Stage of(Stage input, Duration silence) {
        long nanos = ArgumentChecks.nanos(silence, "idleTimeout", "silence");
        return StageDescription.of("idleTimeout " + silence, input, (opening, _) -> new IdleTimeoutPull(opening, input, silence, nanos));
    }

    @Override
    public Object next() throws Exception {
        Object next = take(silenceNanos);
        while (next == null) {
            long silentNanos = Backpressure.nanosSince(writers(), silenceNanos);
            if (silentNanos >= silenceNanos) {
                if (emitted() > 0) {
                    opening.abortRun(); // a source that falls silent has failed
                }
                throw Exceptions.taskTimeout(
                        "Pipeline.idleTimeout: no element arrived for " + Durations.text(silenceNanos) + " after " + emitted()
                                + (emitted() == 1 ? " element" : " elements") + "; check the source, or increase the timeout",
                        silence);
            }
            next = takeUnderBackpressure(silenceNanos - silentNanos);
        }
        return forward(next);
    }
}
