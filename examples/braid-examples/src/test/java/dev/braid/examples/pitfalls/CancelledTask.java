package dev.braid.examples.pitfalls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Runs a task that chooses the moment of its own cancellation, so that an interrupt always arrives at the same statement. */
final class CancelledTask {

    private CancelledTask() {}

    /** Runs {@code task}, passing it an action that cancels its run. Returns what the task threw, if anything. */
    static Optional<Throwable> run(FanOut policy, TaskConsumer<Runnable, Exception> task) throws InterruptedException {
        CancellableContext request = Context.current().withCancel();
        var thrown = new AtomicReference<Throwable>();
        try {
            request.run(() -> policy.run(() -> thrown.set(catchThrowable(() -> task.accept(request::cancel)))));
        } catch (CancelledException _) {
            // The tests examine what happened to the task, not to its caller.
        }
        assertThat(request.isCancelled()).as("the task must reach the point where it is cancelled; it threw %s", thrown).isTrue();
        return Optional.ofNullable(thrown.get());
    }
}
