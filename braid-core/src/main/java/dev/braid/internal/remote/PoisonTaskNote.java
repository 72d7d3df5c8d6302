package dev.braid.internal.remote;

/**
 * Suppressed in the exception of a task that has no result after losing three or more members. {@code braid run} recognizes this class by
 * its name, to distinguish such a task from one that failed in an outage.
 */
final class PoisonTaskNote extends Throwable {

    private static final long serialVersionUID = 1;

    PoisonTaskNote() {
        super("the task may have crashed the members that ran it", null, false, false);
    }
}
