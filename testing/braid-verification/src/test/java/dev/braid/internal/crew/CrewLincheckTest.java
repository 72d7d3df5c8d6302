package dev.braid.internal.crew;

import dev.braid.verification.Linearizability;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/** The roster and the free list of a crew's workers, as threads arrive and leave. */
class CrewLincheckTest {

    @Test
    void each_thread_has_a_worker_of_its_own_and_free_workers_are_reused() {
        Linearizability.check(Workers.class, WorkersSpec.class);
    }

    public static class Workers {
        private static final int THREADS = 3;

        private final SingleTaskCrew crew = new SingleTaskCrew();

        /** Returns whether the thread had a worker of its own from its start to its end. */
        @Operation
        public boolean runThread() {
            return crew.runThread();
        }

        @Validate
        public void noMoreWorkersThanThreads() {
            if (crew.workers() > THREADS) {
                throw new IllegalStateException(crew.workers() + " workers for " + THREADS + " threads");
            }
        }
    }

    public static class WorkersSpec {
        public boolean runThread() {
            return true;
        }
    }
}
