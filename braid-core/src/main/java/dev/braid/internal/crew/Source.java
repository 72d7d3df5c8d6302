package dev.braid.internal.crew;

import java.util.OptionalLong;
import java.util.function.ObjLongConsumer;

/**
 * The source from which a crew claims its tasks. All methods may be called by any thread at any time; only {@link #claim} may run user code
 * and block.
 *
 * <p>Each claim includes a full fence, which orders the claim after the claiming thread's earlier writes. So either the claim fails, or the
 * thread that {@linkplain #close() closed} the source sees everything that the claiming thread had written before the claim.
 *
 * <p>A source that needs to know when its tasks finish also implements {@link TaskEndListener}.
 */
public interface Source {

    /**
     * Assigns the next task to {@code worker}, or several tasks if the source supports batches.
     *
     * @param maxTasks the maximum number of tasks to assign; at least 1
     * @throws Throwable if reading the input fails, after which the source is {@link #exhausted()}
     */
    Claim claim(Worker worker, int maxTasks) throws Throwable;

    /**
     * Returns whether claiming a task removes its element from the input, as with an iterator. Even after being closed, such a source hands
     * out every element that it has already taken. The run can then requeue the element or pass it to the task function.
     */
    default boolean consumes() {
        return false;
    }

    /** Passes the unclaimed tasks and their indices to {@code rest}. Called at most once, after the crew has closed. */
    default void drainTo(ObjLongConsumer<Object> rest) {}

    /** Returns how many tasks could be claimed now: 0 for none, {@code Long.MAX_VALUE} for an unknown number. */
    long available();

    /** Returns whether no task will ever be claimed again. */
    boolean exhausted();

    /** Makes all subsequent claims fail. Idempotent; does not block. */
    void close();

    /** Returns how many tasks have been claimed. */
    long claimed();

    /** Returns how many tasks there are so far, if that is known; more may follow. */
    default OptionalLong sizeSoFar() {
        return size();
    }

    /** Returns the total number of tasks, if known. */
    OptionalLong size();
}
