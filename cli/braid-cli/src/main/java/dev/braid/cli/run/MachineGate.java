package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.cli.os.MachineStatus;
import dev.braid.cli.plan.MachineRoom;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.TaskResult;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Lets processes start only while the machine has room for them. If memory runs short nevertheless, ends the youngest process, whose line
 * then runs again. Safe for use by many threads.
 */
final class MachineGate {

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** How long the previous process may take until it counts in the load. */
    private static final Duration TIME_TO_START = Duration.ofMillis(20);

    /** After this number of pauses, a message says why the run waits. */
    private static final int PAUSES_UNTIL_MESSAGE = 100;

    /** Below this part of the memory that must be free, a process is ended. */
    private static final double SHORTAGE = 0.5;

    /** The smallest load that can be asked for: one running thread is too many, none is not. */
    private static final double LEAST_LOAD = 0.01;

    /** The cause with which the gate ends a process. */
    private static final class ShortageException extends Exception {

        private static final long serialVersionUID = 1;
    }

    /** @param isPostponed whether the gate has cancelled the process, so that its line must run again */
    record GatedResult(TaskResult result, boolean isPostponed) {}

    private final MachineRoom room;
    private final MachineStatus machine;
    private final Consumer<String> messages;

    /** The contexts of the running processes, the youngest last. */
    private final Deque<CancellableContext> running = new ConcurrentLinkedDeque<>();

    /** @param messages receives the reason for a long wait, and for the end of a process */
    MachineGate(MachineRoom room, MachineStatus machine, Consumer<String> messages) {
        this.room = room;
        this.machine = machine;
        this.messages = messages;
    }

    /** Waits until another process may start. Returns false, and keeps the interrupt, if the thread is interrupted before. */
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
        return hasMemory && (!room.limitsLoad() || machine.load() < Math.max(LEAST_LOAD, room.load()));
    }

    /** Runs a process, which is cancelled if memory runs short. Blocking. */
    GatedResult run(Supplier<TaskResult> process) throws InterruptedException {
        if (room.memory() == 0) {
            return new GatedResult(process.get(), false);
        }
        CancellableContext context = Context.current().withCancel();
        running.addLast(context);
        try {
            TaskResult result = context.call(process::get);
            boolean isPostponed = result.outcome() == JobOutcome.CANCELLED && context.cause().orElse(null) instanceof ShortageException;
            if (isPostponed) {
                messages.accept(result.job() + " was terminated because memory is low, and will be rerun later");
            }
            return new GatedResult(result, isPostponed);
        } finally {
            running.remove(context);
        }
    }

    /** Ends the youngest process if memory is short and another one runs. */
    private void relieve() {
        boolean isEndingOne = running.stream().anyMatch(Context::isCancelled);
        if (machine.freeMemory() < SHORTAGE * room.memory() && running.size() > 1 && !isEndingOne) {
            CancellableContext youngest = running.peekLast();
            if (youngest != null) {
                youngest.cancel(new ShortageException());
            }
        }
    }

    /** Relieves the machine from time to time, on a thread that ends when it is interrupted. */
    Thread watch() {
        return Thread.ofVirtual().name("braid-memory").start(() -> {
            try {
                while (room.memory() > 0) {
                    Thread.sleep(PAUSE);
                    relieve();
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt(); // the run is over
            }
        });
    }
}
