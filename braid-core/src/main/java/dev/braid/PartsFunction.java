package dev.braid;

import org.jspecify.annotations.Nullable;

/**
 * A block that assembles a response from {@link Parts}.
 *
 * @param <R> the result type; the result may be null
 * @param <X> the type of exception that the block and its required parts may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface PartsFunction<R extends @Nullable Object, X extends Exception> {

    /** Starts the parts and combines their results. Runs on the calling thread. */
    R apply(Parts parts) throws X, InterruptedException;
}
