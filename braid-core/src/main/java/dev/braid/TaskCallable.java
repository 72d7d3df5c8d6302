package dev.braid;

import org.jspecify.annotations.Nullable;

/**
 * A block of code that returns a result and may throw a checked exception.
 *
 * @param <R> the result type; the result may be null
 * @param <X> the type of exception that the block may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface TaskCallable<R extends @Nullable Object, X extends Exception> {

    /** Runs the block. */
    R call() throws X, InterruptedException;
}
