package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.stream.CallerRun;

/**
 * Checks for an interrupt or cancellation whenever the sink's caller asks a stage for an element. Stages check only when they have to wait,
 * which they never do for a slow consumer, and an interrupt does not abort that consumer's socket I/O on a platform thread.
 */
final class CallerPull extends FusedPull {

    CallerPull(Pull upstream) {
        super(upstream);
    }

    @Override
    public Object next() throws Exception {
        try {
            if (Interrupts.interrupted()) {
                throw new InterruptedException();
            }
            CurrentContext.node().throwIfCancelledWithoutYield();
            return forward(upstream.next());
        } catch (Throwable thrown) {
            CallerRun.isCancelledAfter(thrown); // an interrupt cancels all stages at once, before they are closed one by one
            throw thrown;
        }
    }
}
