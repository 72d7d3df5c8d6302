package dev.braid.spring.shutdown;

import java.time.Duration;

/** Lets the tasks that this application runs for others in its cluster end. */
interface MemberDrain {

    /** For an application that is no member. */
    MemberDrain NONE = new MemberDrain() {
        @Override
        public void drain(Duration timeout) {}

        @Override
        public void resume() {}
    };

    /** Blocks until the tasks have ended. Those that have not after {@code timeout} are cancelled, and run elsewhere. */
    void drain(Duration timeout) throws InterruptedException;

    /** Takes tasks again after a drain. */
    void resume();
}
