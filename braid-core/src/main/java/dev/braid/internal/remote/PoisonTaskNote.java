package dev.braid.internal.remote;

import dev.braid.internal.context.ExceptionNote;


/**
 * Added as a suppressed exception when a task has no result and three or more members were lost while running the task. {@code braid run}
 * recognizes this class by its name, to distinguish such a task from one that failed in an outage.
 */
final class PoisonTaskNote extends ExceptionNote {

    private static final long serialVersionUID = 1;

    PoisonTaskNote() {
        super("the task may have crashed the members that ran it");
    }
}
