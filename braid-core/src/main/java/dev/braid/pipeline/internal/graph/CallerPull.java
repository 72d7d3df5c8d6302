package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.Interrupts;

/**
 * Checks for an interrupt or cancellation wherever elements enter the caller's segment, and before its sink. Stages check only when they
 * wait, which they never do for a slow consumer, and an interrupt does not abort that consumer's socket I/O on a platform thread.
 */
final class CallerPull extends FusedPull {

    CallerPull(Pull upstream) {
        super(upstream);
    }

    @Override
    public Object next() throws Exception {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        CurrentContext.node().throwIfCancelledWithoutYield();
        return forward(upstream.next());
    }
}
