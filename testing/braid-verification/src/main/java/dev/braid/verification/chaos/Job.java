package dev.braid.verification.chaos;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.engine.RemoteTask;
import java.io.Serializable;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/**
 * The input to a remote task, which specifies how the task behaves.
 *
 * @param millis how long the task sleeps, to simulate work, before it performs its {@code ending}
 * @param luggage a payload that is sent to the member, and sent back if the task returns
 */
record Job(String call, int index, Ending ending, int millis, Serializable luggage) implements Serializable {

    /** What a task does after its work. */
    enum Ending {
        RETURN,

        /** Like {@link #RETURN}, but returns an instance of the member's own version of {@link Machine.Parcel}. */
        RETURN_PARCEL,
        RETURN_HUGE,
        THROW,
        AWAIT_CANCEL,

        /** Ignores the first interrupt and finishes only when interrupted again (P5). */
        IGNORE_CANCEL,
        CRASH
    }

    /**
     * The result of a task.
     *
     * @param isWhole false if the task was cancelled partway through its work but returned anyway
     * @param remainingMillis the time left until the deadline when the task started; negative if there was no deadline
     */
    record Reply(String call, int index, boolean isWhole, long remainingMillis, Serializable luggage) implements Serializable {}

    /** An exception that records which member threw it, so that the caller can check that Braid reports the correct member. */
    abstract static class JobException extends Exception {

        private static final long serialVersionUID = 1;

        final String member = Machine.current().memberName();

        JobException(String task) {
            super(task);
        }
    }

    /** Thrown by every task on a member that has a {@link Fault.Kind#FULL_DISK} fault. */
    static final class DiskFullException extends JobException {

        private static final long serialVersionUID = 1;

        DiskFullException(String task) {
            super(task);
        }
    }

    /** Thrown by a task whose ending is {@link Ending#THROW}. */
    static final class PlannedException extends JobException {

        private static final long serialVersionUID = 1;

        PlannedException(String task) {
            super(task);
        }
    }

    String name() {
        return call + "/" + index;
    }

    Reply run() throws Exception {
        Machine machine = Machine.current();
        machine.allocate();
        String run = machine.newName();
        machine.record(Entry.Type.BEGUN, run, call + " " + index + " " + RemoteTask.current().orElseThrow().attempt());
        if (machine.hasFullDisk()) {
            machine.record(Entry.Type.DISK_FULL, run, "");
            throw new DiskFullException(name());
        }
        try {
            long remaining = Context.current().remaining().map(Duration::toMillis).orElse(-1L);
            try {
                Context.sleep(Duration.ofMillis(millis));
            } catch (InterruptedException | CancelledException e) {
                return new Reply(call, index, false, remaining, "");
            }
            return new Reply(call, index, true, remaining, end(machine));
        } finally {
            machine.record(Entry.Type.ENDED, run, "");
        }
    }

    private Serializable end(Machine machine) throws Exception {
        return switch (ending) {
            case RETURN -> luggage;
            case RETURN_PARCEL -> (Serializable) machine.loadClass(Machine.Parcel.class.getName()).getConstructor().newInstance();
            case RETURN_HUGE -> machine.hugeResult();
            case THROW -> throw new PlannedException(name());
            case AWAIT_CANCEL -> awaitInterrupt();
            case IGNORE_CANCEL -> {
                try {
                    yield awaitInterrupt();
                } catch (InterruptedException e) {
                    yield awaitInterrupt();
                }
            }
            case CRASH -> {
                machine.crash();
                yield awaitInterrupt();
            }
        };
    }

    private static Serializable awaitInterrupt() throws InterruptedException {
        new CountDownLatch(1).await();
        throw new AssertionError();
    }
}
