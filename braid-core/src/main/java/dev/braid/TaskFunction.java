package dev.braid;

import org.jspecify.annotations.Nullable;

/**
 * A function that processes one element, returns a result, and may throw a checked exception.
 *
 * @param <T> the element type
 * @param <R> the result type; the result may be null
 * @param <X> the type of exception that the function may throw in addition to {@link InterruptedException}. If the function throws several
 *     types, the compiler infers their common supertype, which is {@code Exception} for unrelated types
 */
@FunctionalInterface
public interface TaskFunction<T, R extends @Nullable Object, X extends Exception> {

    /** Processes one element. Tasks run on a Braid worker thread, which is interrupted if the task is cancelled. */
    R apply(T task) throws X, InterruptedException;
}
