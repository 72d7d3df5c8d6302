package dev.braid;

import org.jspecify.annotations.Nullable;

/**
 * A block that forks tasks in a {@link Scope} and returns a result.
 *
 * @param <R> the result type; the result may be null
 * @param <X> the type of exception that the block and its tasks may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface ScopeFunction<R extends @Nullable Object, X extends Exception> {

    /** Forks and joins tasks. Runs on the calling thread. */
    R apply(Scope<X> scope) throws X, InterruptedException;
}
