package dev.braid.channel;

import org.jspecify.annotations.Nullable;

/**
 * The body of a {@link Case} that takes no argument and returns a result.
 *
 * @param <R> the type of the result, which may be null
 * @param <X> the exception that the function may throw in addition to {@link InterruptedException}; use {@code Exception} if it throws
 *     several unrelated types
 */
@FunctionalInterface
public interface CaseCallable<R extends @Nullable Object, X extends Exception> {

    /** Computes the result of the select. */
    R call() throws X, InterruptedException;
}
