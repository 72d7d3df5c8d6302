package dev.braid.databases;

import static dev.braid.databases.Polling.await;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/** Runs one call on a manual clock, and cancels the call once the server is known to be executing the statement. */
final class Canceller {

    /** A policy whose cleanup time never expires during a test, so that Braid never aborts a connection. */
    static final FanOut PATIENT = FanOut.unlimited().withCleanUpTime(Duration.ofDays(1)).withGrace(Duration.ofDays(1));

    private Canceller() {}

    /**
     * Runs the call and cancels it once {@code condition} holds. Returns the exception that the call throws, or null if the call returns
     * normally.
     */
    static @Nullable Throwable cancelWhen(Callable<Boolean> condition, TaskRunnable<Exception> caller) throws Exception {
        return cancelWhen(new SteppedClock(), condition, caller);
    }

    static @Nullable Throwable cancelWhen(SteppedClock clock, Callable<Boolean> condition, TaskRunnable<Exception> caller)
            throws Exception {
        CancellableContext context = clock.call(() -> Context.current().withCancel());
        var call = new FutureTask<@Nullable Throwable>(() -> catchThrowable(() -> context.run(caller)));
        Thread.startVirtualThread(call);
        await(() -> call.isDone() || condition.call());
        context.cancel();
        await(() -> {
            clock.step();
            return call.isDone();
        });
        return call.get();
    }
}
