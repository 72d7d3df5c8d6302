package dev.braid.cli.run;

import dev.braid.FanOut;

/** Decides how many jobs run at a time. Thread-safe. */
sealed interface JobLimit permits JobLimit.Fixed, SlotLimit {

    /** Returns the upper bound on the number of concurrent jobs. */
    int ceiling();

    /** Returns the policy that the jobs must run under. */
    FanOut policy();

    /** Waits until the next job may be taken from the input. */
    default void awaitRoom() throws InterruptedException {}

    /** Called when a job is taken from the input to run under the {@link #policy}. */
    default void onTaken() {}

    /** Called when a job's result has been printed. */
    default void onPrinted() {}

    /** A limit that the policy enforces by itself. */
    record Fixed(int ceiling) implements JobLimit {

        @Override
        public FanOut policy() {
            return FanOut.limit(ceiling);
        }
    }
}
