package dev.braid.channel;

/**
 * The body of a {@link Case} that takes no argument and returns no result.
 *
 * @param <X> the exception that the action may throw in addition to {@link InterruptedException}; use {@code Exception} if it throws
 *     several unrelated types
 */
@FunctionalInterface
public interface CaseRunnable<X extends Exception> {

    /** Performs the action. */
    void run() throws X, InterruptedException;
}
