package dev.braid.channel;

/**
 * An action that accepts an element and may throw a checked exception.
 *
 * @param <T> the type of the elements
 * @param <X> the exception that the action may throw in addition to {@link InterruptedException}; use {@code Exception} if it throws
 *     several unrelated types
 */
@FunctionalInterface
public interface ElementConsumer<T, X extends Exception> {

    /** Performs the action. */
    void accept(T element) throws X, InterruptedException;
}
