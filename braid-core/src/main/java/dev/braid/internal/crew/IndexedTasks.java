package dev.braid.internal.crew;

import org.jspecify.annotations.Nullable;

/** Tasks that a worker looks up by index, so that a claim or a steal can hand over many at once. */
interface IndexedTasks {

    /** Returns the task at the given index, or null if the index is out of range or the task has been forgotten. */
    @Nullable Object get(long index);

    /** Drops the reference to a finished task, because the task may be large. */
    void forget(long index);
}
