package dev.braid.cli.run;

/** The cause with which {@link RunCanceller} cancels a run. No task throws it. */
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

    /** Returns the number of the signal; 0 if the reader of the output is gone, {@link #ON_PAGE} if there was none either. */
    int signal() {
        return signal;
    }
}
