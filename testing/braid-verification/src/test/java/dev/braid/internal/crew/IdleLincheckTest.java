package dev.braid.internal.crew;

import dev.braid.verification.Linearizability;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Test;

/** Compares a crew's stack of idle threads with a sequential model. */
class IdleLincheckTest {

    @Test
    void each_idle_thread_is_woken_exactly_once() {
        Linearizability.check(Threads.class, ThreadsSpec.class);
    }

    public static class Threads {
        private final IdleThreads idle = new IdleThreads();

        @Operation
        public boolean add() {
            return idle.add(IdleThreads.MAX_IDLE) != null;
        }

        @Operation
        public boolean wakeOne() {
            return idle.wakeOne();
        }
    }

    public static class ThreadsSpec {
        private int idle;

        public boolean add() {
            idle++;
            return true;
        }

        public boolean wakeOne() {
            boolean found = idle > 0;
            idle = Math.max(0, idle - 1);
            return found;
        }
    }
}
