package dev.braid.examples.breaker;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.TaskTimeoutException;
import io.github.resilience4j.circuitbreaker.CallNotPermittedException;
import io.github.resilience4j.circuitbreaker.CircuitBreaker;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * Wraps a task's function in a circuit breaker. {@code BreakerDecoratorTest} shows how to test it with a manual clock
 * ({@code CircuitBreakerConfig.clock}).
 *
 * <p>It needs {@code io.github.resilience4j:resilience4j-circuitbreaker:2.4.0}, whose module is {@code
 * io.github.resilience4j.circuitbreaker}. Prefer it to the breaker's own {@code decorateCallable}, which leaks a permission when the call
 * throws an {@link Error}, and loses the function's exception type.
 *
 * <p>The breaker is consulted for each attempt, after any wait for permits or tokens. A {@link CallNotPermittedException} cannot carry
 * suppressed exceptions, so if the breaker opens between two attempts, only an {@link dev.braid.Observer} sees the first failure.
 */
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
     * Returns whether an attempt threw because it was cancelled, for example by a faster attempt, another task's failure or the deadline.
     * Cancellation does not mean that the service is unhealthy. A cancelled attempt must still release its permission, or a half-open
     * breaker would run out of permissions. Clients wrap interrupts in different ways, so this method checks the context instead of relying
     * on {@code ignoreExceptions}.
     *
     * <p>An attempt that exceeded its own timeout, or an enclosing task's timeout, was cancelled too, but counts as a service failure.
     */
    private static boolean isCancelled(Throwable thrown) {
        Optional<Throwable> cause = Context.current().cause();
        return cause.isPresent()
                ? !(cause.get() instanceof TaskTimeoutException)
                : thrown instanceof InterruptedException || thrown instanceof CancellationException;
    }
}
