package dev.braid.pipeline.internal.graph;

/** The statistics of an opened stage, for monitoring. They are approximate because they are read while the stage is running. */
public interface StageCounters {

    /** Returns how many elements the stage has returned. */
    long emitted();

    /** Returns how many elements the stage has dropped. */
    default long dropped() {
        return 0;
    }

    /** Returns how many elements the stage holds. */
    default int waiting() {
        return 0;
    }

    /** Returns the number of running tasks in the stage. */
    default int busy() {
        return 0;
    }
}
