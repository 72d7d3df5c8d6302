package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.plan.MachineRoom;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Delays new jobs until the machine satisfies {@code --memfree} and {@code --load}. If memory runs low anyway, cancels the most recently
 * started job, which is rerun later. Thread-safe.
 */
final class MachineGate {

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The time allowed for a newly started process to show up in the load. */
    private static final Duration TIME_TO_START = Duration.ofMillis(20);

    /** The number of pauses after which the user is told why the run is waiting. */
    private static final int PAUSES_UNTIL_MESSAGE = 100;

    /** A job is cancelled when free memory falls below this fraction of {@code --memfree}. */
    private static final double SHORTAGE = 0.5;

    /** The lowest effective load limit. It is above zero so that {@code --load 0} still lets a job start on an idle machine. */
    private static final double MIN_LOAD = 0.01;

    /** The cancellation cause for a job that is stopped to free memory. */
    private static final class ShortageException extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** @param isPostponed whether the job was cancelled to free memory, and must therefore be rerun */
    record GatedResult(JobResult result, boolean isPostponed) {}

    private final MachineRoom room;
    private final MachineStatus machine;
    private final Consumer<String> messages;

    /** The contexts of the running jobs, in the order in which they started. */
    private final Deque<CancellableContext> running = new ConcurrentLinkedDeque<>();

    /** @param messages receives explanations for long waits and cancelled jobs */
    MachineGate(MachineRoom room, MachineStatus machine, Consumer<String> messages) {
        this.room = room;
        this.machine = machine;
        this.messages = messages;
    }

    /** Waits until another job may start. If the thread is interrupted, restores its interrupt status and returns false. */
    boolean awaitRoom() {
        try {
            if (room.limitsLoad()) {
                Thread.sleep(TIME_TO_START);
            }
            for (int pauses = 0; !hasRoom(); pauses++) {
                if (pauses == PAUSES_UNTIL_MESSAGE) {
                    messages.accept("waiting for resources: " + (machine.freeMemory() >> 20) + " MB of memory is free, "
                            + "and the load is " + machine.load());
                }
                Thread.sleep(PAUSE);
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    boolean hasRoom() {
        boolean hasMemory = room.memory() == 0 || machine.freeMemory() >= room.memory();
        return hasMemory && (!room.limitsLoad() || machine.load() < Math.max(MIN_LOAD, room.load()));
    }

    /** Runs a process and waits for it to exit. The process may be cancelled if memory runs low. */
    GatedResult run(Supplier<JobResult> process) throws InterruptedException {
        if (room.memory() == 0) {
            return new GatedResult(process.get(), false);
        }
        CancellableContext context = Context.current().withCancel();
        running.addLast(context);
        try {
            JobResult result = context.call(process::get);
            boolean isPostponed = result.outcome() == JobOutcome.CANCELLED && context.cause().orElse(null) instanceof ShortageException;
            if (isPostponed) {
                messages.accept(result.job() + " was terminated because memory is low, and will be rerun later");
            }
            return new GatedResult(result, isPostponed);
        } finally {
            running.remove(context);
        }
    }

    /** Cancels the most recently started job if memory is low, unless it is the only running job. */
    private void relieve() {
        boolean isEndingOne = running.stream().anyMatch(Context::isCancelled);
        if (machine.freeMemory() < SHORTAGE * room.memory() && running.size() > 1 && !isEndingOne) {
            CancellableContext youngest = running.peekLast();
            if (youngest != null) {
                youngest.cancel(new ShortageException());
            }
        }
    }

    /** Starts a thread that periodically checks for low memory. Interrupt the thread to stop it. */
    Thread watch() {
        return Thread.ofVirtual().name("braid-memory").start(() -> {
            try {
                while (room.memory() > 0) {
                    Thread.sleep(PAUSE);
                    relieve();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the run has finished
            }
        });
    }
}
