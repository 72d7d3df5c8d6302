package dev.braid.internal.propagation;

import dev.braid.Propagator;

/**
 * A propagator that only copies the caller's state, and restores the previous state exactly. It can therefore cover a whole pipeline, and
 * can be applied on any thread. A handwritten propagator may instead give its tasks another role, or clear the state when it restores.
 */
public interface CopyingPropagator extends Propagator {

    /** Returns what this propagator copies. Of several propagators with equal subjects, a call applies only one. */
    default Object subject() {
        return getClass();
    }

    /** A snapshot that a cluster member has received. */
    interface ReceivedCopy extends Snapshot {

        /** Returns the propagator with which the remote task's nested calls capture this state anew. */
        CopyingPropagator propagator();
    }
}
