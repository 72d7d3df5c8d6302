package dev.braid.pipeline.internal.source;

import dev.braid.Context;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.TimeSlice;
import dev.braid.internal.run.TaskWorker;
import dev.braid.pipeline.internal.graph.Pull;

/** An opened source that produces elements on the pulling thread. Every long-running loop on a pipeline thread pulls from one. */
public abstract class SourcePull extends Pull {

    private final TimeSlice slice = new TimeSlice();

    /**
     * Keeps the loop responsive; called before each element. An interrupt is noticed at once. A cancellation without an interrupt and the
     * end of the time slice are noticed within a few elements.
     */
    final void tick() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        if (slice.countStep()) {
            checkContextAndSlice();
        }
    }

    private void checkContextAndSlice() {
        Context context = Context.current();
        if (context.isCancelled()) {
            context.throwIfCancelled(); // guarded by the check above, because this call would otherwise yield too
        }
        Host host = CurrentContext.host();
        long now = host.workNanos();
        boolean hasWaited = slice.hasGapUntil(now);
        if (slice.recordReading(now)) {
            // CPU-bound runs leave most carriers free anyway, and yielding here would keep all their workers from the source.
            TaskWorker worker = TaskWorker.current();
            if (!hasWaited && (worker == null || !worker.run().plan().threads().computing())) {
                host.yieldCarrier();
            }
            slice.restartAt(host.workNanos());
        }
    }
}
