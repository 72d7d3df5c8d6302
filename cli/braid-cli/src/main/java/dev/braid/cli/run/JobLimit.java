package dev.braid.cli.run;

import dev.braid.FanOut;

/** Decides how many jobs run at a time. Thread-safe. */
sealed interface JobLimit permits JobLimit.Fixed, SlotLimit {

    /** Returns the most jobs that ever run at a time. */
    int ceiling();

    /** Returns the policy that the jobs must run under. */
    FanOut policy();

    /** Waits until the next line may be read. */
    default void awaitRoom() throws InterruptedException {}

    /** Called when a line becomes a task of the {@link #policy}. */
    default void onTaken() {}

    /** Called when the result of a task has been printed. */
    default void onPrinted() {}

    /** A limit that the policy enforces by itself. */
    record Fixed(int ceiling) implements JobLimit {

        @Override
        public FanOut policy() {
            return FanOut.limit(ceiling);
        }
    }
}
