package dev.braid.examples.breaker;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/** Puts the functions of tasks behind a circuit breaker. */
public final class BreakerDecorator {

    private BreakerDecorator() {}

    /**
     * Returns a function that calls {@code function} while {@code breaker} permits it, and otherwise throws a {@link
     * CallNotPermittedException}. The breaker counts attempts that return or fail, but not cancelled ones.
     */
    public static <T, R extends @Nullable Object, X extends Exception> TaskFunction<T, R, X> decorate(
            CircuitBreaker breaker, TaskFunction<? super T, ? extends R, ? extends X> function) {
        return task -> {
            breaker.acquirePermission();
            long start = breaker.getCurrentTimestamp();
            R result;
            try {
                result = function.apply(task);
            } catch (Throwable thrown) {
                if (isCancelled(thrown)) {
                    breaker.releasePermission();
                } else {
                    breaker.onError(breaker.getCurrentTimestamp() - start, breaker.getTimestampUnit(), thrown);
                }
                throw thrown;
            }
            breaker.onResult(breaker.getCurrentTimestamp() - start, breaker.getTimestampUnit(), result);
            return result;
        };
    }

    /**
     * Whether an attempt ended because it was cancelled, which tells nothing about the service: another task has won or failed, or the
     * deadline has passed. An attempt that exceeded its own time-out was cancelled too, but counts as a failure of the service.
     */
    private static boolean isCancelled(Throwable thrown) {
        Optional<Throwable> cause = Context.current().cause();
        return cause.isPresent()
                ? !(cause.get() instanceof TaskTimeoutException)
                : thrown instanceof InterruptedException || thrown instanceof CancellationException;
    }
}
