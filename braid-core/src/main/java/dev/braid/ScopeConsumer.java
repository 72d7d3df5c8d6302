package dev.braid;

/**
 * A block that forks tasks in a {@link Scope} and returns no result.
 *
 * @param <X> the type of exception that the block and its tasks may throw in addition to {@link InterruptedException}
 */
@FunctionalInterface
public interface ScopeConsumer<X extends Exception> {

    /** Forks and joins tasks. Runs on the calling thread. */
    void accept(Scope<X> scope) throws X, InterruptedException;
}
