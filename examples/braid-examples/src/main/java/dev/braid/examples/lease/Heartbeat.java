package dev.braid.examples.lease;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import java.time.Duration;
import java.util.concurrent.CancellationException;

/** Renews a lease, such as a distributed lock or a message's visibility timeout, for as long as some work runs. */
public final class Heartbeat {

    private Heartbeat() {}

    /**
     * Returns the result of {@code work}, and calls {@code renew} periodically until the work finishes or fails. If a renewal fails, this
     * method cancels the work and throws that failure, even if the work still returns a result. The caller acquires and releases the lease.
     *
     * <p>A renewal that is in progress when the work finishes is interrupted, but may still reach the server after the release. It must
     * therefore extend the lease only if the caller still holds it.
     *
     * <p>The work can outlast its lease if the process is paused, if the work ignores interrupts, or if CPU-bound work starves the
     * heartbeat. Make writes idempotent, or guard them with a fencing token.
     *
     * @param base a policy that only propagates values; add retries and limits inside {@code renew} and {@code work}
     * @param interval the delay before each renewal, and its timeout. A slow renewal, the delay and a renewal that times out can take three
     *     intervals, so use at most a quarter of the lease's duration
     * @param renew extends the lease, or throws if it is lost
     * @throws dev.braid.TaskTimeoutException if a renewal times out
     */
    public static <R, X extends Exception> R withHeartbeat(FanOut base, Duration interval, TaskRunnable<X> renew, TaskCallable<R, X> work)
            throws X, InterruptedException {
        return base.scope((Scope<X> scope) -> {
            scope.forkRun(() -> {
                while (true) {
                    Context.sleep(interval);
                    Channel<Boolean> renewed = Channel.buffered(1);
                    scope.forkRun(() -> {
                        renew.run();
                        renewed.send(true);
                    });
                    base.withTaskTimeout(interval).run(renewed::receive); // times out even if renew ignores interrupts
                }
            });
            return scope.<R>fork(() -> {
                R result = work.call();
                scope.cancel(new CancellationException("finished")); // not in finally, which would hide a failure
                return result;
            });
        }).get();
    }
}
