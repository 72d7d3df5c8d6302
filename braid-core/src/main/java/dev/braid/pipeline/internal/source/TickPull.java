package dev.braid.pipeline.internal.source;

import dev.braid.Context;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.pipeline.internal.graph.ArgumentChecks;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Segment;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import java.time.Duration;

/** Emits the time at regular intervals. If the pipeline is too slow, ticks are skipped, as with Go's ticker. */
public final class TickPull extends Pull {

    private final long period;
    private final Segment segment;
    private boolean started;
    private long due;

    private TickPull(long period, Segment segment) {
        this.period = period;
        this.segment = segment;
    }

    public static Stage of(Duration period) {
        long nanos = ArgumentChecks.nanos(period, "ticks", "period");
        return StageDescription.source("ticks " + period, (opening, _) -> new TickPull(nanos, opening.segment()), Trait.UNREPEATABLE);
    }

    @Override
    public Object next() throws Exception {
        Host host = CurrentContext.host();
        if (!started) {
            started = true;
            due = host.nanoTime() + period;
        }
        long remaining = due - host.nanoTime();
        if (remaining > 0) {
            segment.beforeWaiting();
            Context.sleep(Duration.ofNanos(remaining));
        } else {
            Context.current().throwIfCancelled();
        }
        due += period * (1 + Math.max(0, host.nanoTime() - due) / period);
        return emit(host.now());
    }

    @Override
    public void close(PipelineCloser closing) {}
}
