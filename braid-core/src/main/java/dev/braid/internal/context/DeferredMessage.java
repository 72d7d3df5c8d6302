package dev.braid.internal.context;

/**
 * The message of an exception that a timer creates. The timer only records the facts, because formatting them is slow and naming a task
 * runs user code. Thread-safe.
 */
public interface DeferredMessage {

    /** Ends the message of a timeout that has caused a result to be discarded. */
    String RESULT_DISCARDED = "; a result that was returned late has been discarded (use keepingLateResults() to keep it)";

    /** Returns a message with fixed text. */
    static DeferredMessage of(String text) {
        return () -> text;
    }

    /**
     * Formats the message with the names that are known so far. This method runs no user code, because an {@code onCancel} action or a
     * sibling task may read the message while the cancelled task still holds a lock that the task's name function needs.
     */
    String text();

    /**
     * Computes the names of the tasks in the message, and releases their input elements. This method runs user code, so it is called only
     * after those tasks have finished.
     */
    default void resolveNames() {}

    /** Makes the message end with {@link #RESULT_DISCARDED}, if it describes the timeout of an attempt or the deadline of a run. */
    default void onResultDiscarded() {}
}
