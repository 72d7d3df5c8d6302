package dev.braid.channel;

import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.run.ProducerFailures;

/** Implements {@link Sender#closeAfter}. */
final class ClosingBlock {

    private ClosingBlock() {}

    static <X extends Exception> void run(Sender<?> sender, TaskRunnable<X> block) throws X, InterruptedException {
        try {
            block.run();
            // A block that was asked to stop may have returned early, for example from a loop that polls its context.
            Context.current().throwIfCancelled();
            if (Interrupts.interrupted()) {
                throw new InterruptedException();
            }
        } catch (Throwable thrown) {
            closeWithFailure(sender, thrown);
            throw thrown;
        }
        sender.close();
    }

    private static void closeWithFailure(Sender<?> sender, Throwable thrown) {
        Throwable cause = thrown;
        try {
            if (thrown instanceof InterruptedException) {
                Context.current().throwIfCancelled();
            }
        } catch (Throwable cancellation) {
            cause = cancellation; // unlike the interrupt, this tells the receivers why the producer was stopped
        }
        ProducerFailures.beforeClosingWith(cause);
        sender.close(cause);
    }
}
