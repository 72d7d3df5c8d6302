package dev.braid.cli.run;

/** The cancellation cause that {@link RunCanceller} uses to stop a run. It is never thrown by a task. */
final class RunStoppedException extends Exception {

    private static final long serialVersionUID = 1;
    private static final int NO_SIGNAL = 0;
    static final int ON_PAGE = -1;

    private final int signal;

    private RunStoppedException(int signal, String message) {
        super(message);
        this.signal = signal;
    }

    static RunStoppedException bySignal(int signal) {
        return new RunStoppedException(signal, "signal " + signal);
    }

    static RunStoppedException readerGone() {
        return new RunStoppedException(NO_SIGNAL, "the output pipe was closed");
    }

    static RunStoppedException onPage() {
        return new RunStoppedException(ON_PAGE, "cancelled from the dashboard");
    }

    /** Returns the signal number, 0 if the output pipe was closed, or {@link #ON_PAGE} if the run was cancelled from the dashboard. */
    int signal() {
        return signal;
    }
}
