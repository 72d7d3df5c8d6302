package dev.braid.pipeline.internal.result;

import dev.braid.internal.host.IntrusiveList;
import org.jspecify.annotations.Nullable;

/**
 * The state of one result, from the time that its task returns until no element carries it. Only its {@link ResultTracker} changes it,
 * under the tracker's lock.
 */
public final class PendingResult extends IntrusiveList.Node<PendingResult> {

    final ResultTracker tracker;
    final ResultOwner owner;

    /** The result, and what makes it unique; null once it is no longer pending. */
    @Nullable ResultKey key;

    /** How many elements carry it. */
    int references = 1;

    /** How many functions and sinks have been given it, and have not passed it on. */
    int borrowers;

    /** Whether the caller receives it if the sink returns. */
    boolean returned;

    /** Whether {@code count()} has counted it. */
    boolean counted;

    /** The pending result that turned out to be the same object, and that holds the state of both; null if there is none. */
    @Nullable PendingResult mergedInto;

    PendingResult(ResultTracker tracker, ResultKey key, ResultOwner owner) {
        this.tracker = tracker;
        this.key = key;
        this.owner = owner;
    }

    public ResultTracker tracker() {
        return tracker;
    }

    /** Returns the object that holds this result's state. */
    PendingResult current() {
        PendingResult current = this;
        while (current.mergedInto != null) {
            current = current.mergedInto;
        }
        return current;
    }
}
