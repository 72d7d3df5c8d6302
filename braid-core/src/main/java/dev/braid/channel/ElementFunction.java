package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * A function that accepts an element and may throw a checked exception.
 *
 * @param <T> the type of the elements
 * @param <R> the type of the result, which may be null
 * @param <X> the exception that the function may throw in addition to {@link InterruptedException}; use {@code Exception} if it throws
 *     several unrelated types
 */
@FunctionalInterface
public interface ElementFunction<T, R extends @Nullable Object, X extends Exception> {

    /** Applies the function. */
    R apply(T element) throws X, InterruptedException;
}
