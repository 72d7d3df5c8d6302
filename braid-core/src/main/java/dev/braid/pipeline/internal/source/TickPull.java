package dev.braid.pipeline.internal.source;

import dev.braid.Context;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;

/** Emits the time at regular intervals. If the pipeline is too slow, ticks are skipped, as with Go's ticker. */
public final class TickPull extends Pull {

    private final long period;
    private final OpeningContext opening;
    private final SourceDrain drain;
    private boolean started;
    private long due;

    private TickPull(OpeningContext opening, long period) {
        this.period = period;
        this.opening = opening;
        this.drain = new SourceDrain(opening);
    }

    public static Stage of(Duration period) {
        long nanos = ArgumentChecks.nanos(period, "ticks", "period");
        return StageDescription.source("ticks " + period, (opening, _) -> new TickPull(opening, nanos), Trait.UNREPEATABLE);
    }

    @Override
    public Object next() throws Exception {
        opening.throwIfDraining();
        Host host = CurrentContext.host();
        if (!started) {
            started = true;
            due = host.nanoTime() + period;
        }
        long remaining = due - host.nanoTime();
        if (remaining > 0) {
            opening.segment().beforeWaiting();
            drain.await(() -> {
                Context.sleep(Duration.ofNanos(remaining));
                return true;
            });
        } else {
            Context.current().throwIfCancelled();
        }
        due += period * (1 + Math.max(0, host.nanoTime() - due) / period);
        return emit(host.now());
    }

    @Override
    public void close(PipelineCloser closing) {
        drain.close();
    }
}
