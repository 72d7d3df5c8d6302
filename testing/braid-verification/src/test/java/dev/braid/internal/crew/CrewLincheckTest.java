package dev.braid.internal.crew;

import dev.braid.verification.Linearizability;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Validate;
import org.junit.jupiter.api.Test;

/** Checks a crew's roster and free list of workers while threads start and exit concurrently. */
class CrewLincheckTest {

    @Test
    void threads_never_share_a_worker_and_free_workers_are_reused() {
        Linearizability.check(Workers.class, WorkersSpec.class);
    }

    public static class Workers {
        private static final int THREADS = 3;

        private final SingleTaskCrew crew = new SingleTaskCrew();

        /** Runs one crew thread and returns whether that thread had exclusive use of its worker throughout. */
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
