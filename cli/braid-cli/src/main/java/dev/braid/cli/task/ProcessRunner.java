package dev.braid.cli.task;

import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.process.TerminationStatus;
import dev.braid.cli.text.Bytes;
import java.io.IOException;
import java.time.Duration;

/** Runs the processes of lines, here or on other machines. Safe for use by many threads. */
public interface ProcessRunner extends AutoCloseable {

    /** Receives the events of a process. */
    interface Listener {

        /** Called when the process has started, or later. */
        void onStart(Bytes file, int pid);

        /** Called once or more, by any thread, if the line has certainly failed while processes of it may still run. */
        void onFailure();

        /** Called when the process has waited in vain for a slot of a cluster, and is about to be sent again. */
        default void onRequeue() {}

        /** Called when the rate limit allows the process to start. The wait for that does not count as running time. */
        default void onTokenAcquired() {}

        /** Called with the address of the member that has run the process, or has failed to. */
        default void onMember(String address) {}

        /** Called if the member has stopped the process at its timeout. */
        default void onTimeout() {}
    }

    /**
     * The end of a process and all its children.
     *
     * @param wasStopped whether it was running when it timed out or the current context was cancelled
     * @param leftBackgroundProcesses whether others ran on after it for longer than the grace period
     */
    record ProcessEnd(TerminationStatus termination, boolean wasStopped, boolean leftBackgroundProcesses) {}

    /**
     * Runs a process until it has ended, by itself or because the current context was cancelled. Blocking.
     *
     * @throws InterruptedException if the current context was cancelled before the process started
     * @throws PoisonJobException if the process appears to crash the machines that run it
     * @throws IOException if the output cannot be stored, or no machine can run the process
     */
    ProcessEnd run(ProcessSpec process, Sink out, Sink err, Listener listener) throws SpawnException, InterruptedException, IOException;

    /** Returns the number of processes that have not ended. */
    int runningCount();

    /** Returns how long processes may take to end before they are killed. */
    Duration grace();

    @Override
    default void close() {}
}
