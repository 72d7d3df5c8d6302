package dev.braid;

/**
 * A block of code that returns no result and may throw a checked exception.
 *
 * @param <X> the type of exception that the block may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface TaskRunnable<X extends Exception> {

    /** Runs the block. */
    void run() throws X, InterruptedException;
}
