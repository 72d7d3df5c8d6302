package dev.braid.property;

import org.jspecify.annotations.Nullable;

/** The recorded state of one task of a {@link Call}. */
final class TaskState {

    final Tree.Body body;
    boolean started;
    boolean ended;
    boolean sawCancel;
    long startedAt;

    /** Whether {@code withOrderPer} has skipped the task, and whether that skip was reported as a failure rather than a cancellation. */
    boolean skipped;

    boolean failedBySkip;

    /** Null unless the task has started and its call has an attempt policy. */
    @Nullable TaskAttempts attempts;

    TaskState(Tree.Body body) {
        this.body = body;
    }
}
