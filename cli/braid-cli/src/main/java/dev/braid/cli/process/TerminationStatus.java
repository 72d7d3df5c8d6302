package dev.braid.cli.process;

import dev.braid.cli.os.Signal;

/**
 * How a process ended: with an exit status or by a signal.
 *
 * @param exitStatus 0 if a signal ended the process
 * @param signal 0 if the process ended by itself
 */
public record TerminationStatus(int exitStatus, int signal) {

    /** Decodes the status that {@code waitpid} returns. */
    static TerminationStatus ofWaitStatus(int waitStatus) {
        int signal = waitStatus & 0x7f;
        return signal == 0 ? new TerminationStatus(waitStatus >> 8 & 0xff, 0) : new TerminationStatus(0, signal);
    }

    public boolean isBySignal() {
        return signal != 0;
    }

    public boolean isSuccess() {
        return exitStatus == 0 && signal == 0;
    }

    /** Returns text like {@code exit status 1} or {@code killed by SIGKILL}. */
    public String describe() {
        return isBySignal() ? "killed by " + Signal.name(signal) : "exit status " + exitStatus;
    }
}
