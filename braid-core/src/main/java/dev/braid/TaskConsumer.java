package dev.braid;

/**
 * A function that processes one element, returns no result, and may throw a checked exception.
 *
 * @param <T> the element type
 * @param <X> the type of exception that the function may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface TaskConsumer<T, X extends Exception> {

    /** Processes one element. Tasks run on a Braid worker thread, which is interrupted if the task is cancelled. */
    void accept(T task) throws X, InterruptedException;
}
