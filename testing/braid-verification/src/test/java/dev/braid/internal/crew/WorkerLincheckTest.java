package dev.braid.internal.crew;

import dev.braid.verification.Linearizability;
import org.jetbrains.lincheck.datastructures.IntGen;
import org.jetbrains.lincheck.datastructures.Operation;
import org.jetbrains.lincheck.datastructures.Param;
import org.junit.jupiter.api.Test;

/**
 * Compares a worker's state transitions with sequential models. One thread acts as the worker, while other threads cancel or steal the
 * worker's tasks.
 */
class WorkerLincheckTest {

    private static final String OWNER = "owner";

    @Test
    void each_task_in_a_batch_is_either_run_by_its_worker_or_stolen_once() {
        Linearizability.check(Batches.class, BatchesSpec.class);
        Linearizability.checkProtocol(Batches.class, BatchesSpec.class);
    }

    @Test
    void P5_a_task_is_cancelled_at_most_once_and_only_while_it_runs() {
        Linearizability.check(Cancels.class, CancelsSpec.class);
        Linearizability.checkProtocol(Cancels.class, CancelsSpec.class);
    }

    public static class Batches {
        static final int COUNT = 6;

        private final Worker worker = CrewFixture.worker();
        private boolean busy;
        private int next = COUNT;

        /**
         * Finishes the current task and starts the next one in the batch, as the worker's thread does. Returns the new task's index, or -1
         * if the batch is exhausted.
         */
        @Operation(nonParallelGroup = OWNER)
        public long continueBatch() {
            if (busy && worker.advance()) {
                return worker.index();
            }
            end();
            busy = worker.beginNextOfBatch();
            return busy ? worker.index() : -1;
        }

        /** Continues the current batch, or claims a new batch if no task is left. */
        @Operation(nonParallelGroup = OWNER)
        public long claim() {
            if (continueBatch() >= 0) {
                return worker.index();
            }
            worker.begin();
            worker.assign(next, COUNT);
            next += COUNT;
            busy = true;
            return worker.index();
        }

        /** Finishes the current task without starting the next one in the batch. */
        @Operation(nonParallelGroup = OWNER)
        public boolean end() {
            boolean was = busy;
            if (busy) {
                worker.end();
                busy = false;
            }
            return was;
        }

        @Operation
        public String steal() {
            Worker thief = CrewFixture.newWorkerInCrewOf(worker);
            thief.begin();
            return thief.stealFrom(worker) ? thief.index() + "+" + thief.claimed() : "nothing";
        }
    }

    public static class BatchesSpec {
        private boolean busy;
        private int next = Batches.COUNT;
        private int first;
        private int left;

        public long continueBatch() {
            busy = left > 0;
            return busy ? takeFirst() : -1;
        }

        public long claim() {
            if (left == 0) {
                first = next;
                left = Batches.COUNT;
                next += Batches.COUNT;
            }
            busy = true;
            return takeFirst();
        }

        public boolean end() {
            boolean was = busy;
            busy = false;
            return was;
        }

        public String steal() {
            int stolen = (left + 1) / 2;
            left -= stolen;
            return stolen > 0 ? first + left + "+" + stolen : "nothing";
        }

        private int takeFirst() {
            left--;
            return first++;
        }
    }

    public static class Cancels {
        private final Worker worker = CrewFixture.worker();
        private boolean shielded;

        public Cancels() {
            begin();
        }

        @Operation(nonParallelGroup = OWNER)
        public final void begin() {
            if (!worker.isBusy()) {
                worker.begin();
            }
        }

        @Operation(nonParallelGroup = OWNER)
        public boolean end() {
            unshield();
            return worker.isBusy() && worker.end();
        }

        /** Toggles whether the current task is shielded. */
        @Operation(nonParallelGroup = OWNER)
        public boolean shield() {
            if (shielded) {
                unshield();
            } else {
                shielded = worker.isBusy() && worker.shield(true);
            }
            return shielded;
        }

        /** Starts the task's next attempt. */
        @Operation(nonParallelGroup = OWNER)
        public void beginNextAttempt() {
            unshield();
            if (worker.isBusy()) {
                worker.beginNextAttempt(false);
            }
        }

        private void unshield() {
            if (shielded) {
                worker.unshield(false);
                shielded = false;
            }
        }

        @Operation(nonParallelGroup = OWNER)
        public boolean isCancelled() {
            return worker.isCancelled();
        }

        @Operation
        public boolean cancel(@Param(gen = IntGen.class, conf = "0:2") int epoch) {
            return worker.cancel(epoch, false, 0);
        }

        /** Returns the epoch of the current task. */
        @Operation
        public long epoch() {
            return worker.epoch();
        }
    }

    public static class CancelsSpec {
        private int epoch;
        private boolean busy = true;
        private boolean shielded;
        private boolean cancelled;

        public void begin() {
            busy = true;
        }

        public boolean end() {
            boolean was = cancelled;
            epoch += busy ? 1 : 0;
            busy = false;
            shielded = false;
            cancelled = false;
            return was;
        }

        public boolean shield() {
            shielded = busy && !shielded;
            return shielded;
        }

        public void beginNextAttempt() {
            epoch += busy ? 1 : 0;
            shielded = false;
            cancelled = false;
        }

        public boolean isCancelled() {
            return cancelled;
        }

        public boolean cancel(int epoch) {
            boolean done = busy && epoch == this.epoch && !cancelled;
            cancelled |= done;
            return done;
        }

        public long epoch() {
            return epoch;
        }
    }
}
