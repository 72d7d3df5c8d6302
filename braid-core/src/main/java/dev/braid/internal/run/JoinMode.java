package dev.braid.internal.run;

import org.jspecify.annotations.Nullable;

/** Determines who joins and concludes a {@code LocalRun}, and when its observers learn of its end. */
public final class JoinMode {

    /** The owner waits for the tasks. */
    public static final JoinMode AT_ONCE = new JoinMode(Finisher.OWNER, null);

    /** The owner waits for the tasks, and then closes their input. Closing can fail, so the owner calls {@code reportEnd}. */
    public static final JoinMode BEFORE_CLOSING = new JoinMode(Finisher.CLOSING_OWNER, null);

    private enum Finisher { OWNER, CLOSING_OWNER, LAST_THREAD }

    private final Finisher finisher;
    private final @Nullable Runnable afterTasks;

    private JoinMode(Finisher finisher, @Nullable Runnable afterTasks) {
        this.finisher = finisher;
        this.afterTasks = afterTasks;
    }

    /**
     * The owner may join long after the last task has finished. As soon as the tasks finish, the run leaves the list of live runs, and no
     * deadline or cancellation can change its outcome.
     *
     * @param afterTasks called by the last thread at that point; must not block
     */
    public static JoinMode later(Runnable afterTasks) {
        return new JoinMode(Finisher.OWNER, afterTasks);
    }

    /** Like {@link #later}, for an owner that then closes the input, as in {@link #BEFORE_CLOSING}. */
    public static JoinMode laterBeforeClosing(Runnable afterTasks) {
        return new JoinMode(Finisher.CLOSING_OWNER, afterTasks);
    }

    /**
     * Nobody waits. Whichever thread detects that all tasks have finished concludes the run and logs the tasks' errors.
     *
     * @param finished called by that thread afterward; must not block
     */
    public static JoinMode inBackground(Runnable finished) {
        return new JoinMode(Finisher.LAST_THREAD, finished);
    }

    boolean ownerReportsEnd() {
        return finisher == Finisher.CLOSING_OWNER;
    }

    boolean isBackground() {
        return finisher == Finisher.LAST_THREAD;
    }

    /** Returns null if the owner itself waits for the tasks. */
    @Nullable Runnable afterTasks() {
        return afterTasks;
    }
}
