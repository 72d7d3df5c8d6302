package dev.braid.internal.crew;

/** The {@link CancellationEnforcer}'s record of one cancelled task. */
final class CancelledTask {

    static final long FIRST_PAUSE_NANOS = 10_000_000;

    final long epoch;
    final long cancelledAt;
    long pause = FIRST_PAUSE_NANOS;
    long checkAt;
    boolean reported;

    /** Whether the interrupt has been repeated, or will be right after the report. Written by the enforcer, and read by the report. */
    volatile boolean repeated;

    /** When the cleanup time ends; valid while {@link #cleaning} is set. */
    long repeatAt;

    /**
     * Whether the task's cleanup time has started. The enforcer sets this flag, and the task's thread clears it to restart the cleanup
     * time.
     */
    volatile boolean cleaning;

    CancelledTask(long epoch, long cancelledAt) {
        this.epoch = epoch;
        this.cancelledAt = cancelledAt;
        this.checkAt = cancelledAt + FIRST_PAUSE_NANOS;
    }

    boolean isUnchecked() {
        return checkAt == cancelledAt + FIRST_PAUSE_NANOS;
    }
}
