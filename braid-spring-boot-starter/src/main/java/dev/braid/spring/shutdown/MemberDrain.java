package dev.braid.spring.shutdown;

import java.time.Duration;

/** Drains the tasks that this application runs for other cluster nodes. */
interface MemberDrain {

    /** A no-op implementation for applications that are not cluster members. */
    MemberDrain NONE = new MemberDrain() {
        @Override
        public void drain(Duration timeout) {}

        @Override
        public void resume() {}
    };

    /** Blocks until the tasks have finished. Tasks still running after {@code timeout} are cancelled and rerun on another member. */
    void drain(Duration timeout) throws InterruptedException;

    /** Resumes accepting tasks after a drain. */
    void resume();
}
