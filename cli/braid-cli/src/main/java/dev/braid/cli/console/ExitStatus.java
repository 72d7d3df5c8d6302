package dev.braid.cli.console;

/** The exit statuses of the command. */
public final class ExitStatus {

    public static final int OK = 0;
    /** A task failed, the input could not be read or the output could not be written. */
    public static final int FAILED = 1;
    /** The command line is wrong. */
    public static final int USAGE = 2;
    /** The run's time-out passed; {@code timeout} returns the same. */
    public static final int TIMED_OUT = 124;
    /** The command itself could not run, as its launcher says too: a limit of the system was too low. */
    public static final int NOT_STARTED = 125;
    /** Added to the number of the signal that ended the run, as shells do. */
    public static final int SIGNAL_BASE = 128;
    /** The reader of standard output closed it: {@link #SIGNAL_BASE} plus {@code SIGPIPE}, as shells report it. */
    public static final int BROKEN_PIPE = 141;

    private ExitStatus() {}
}
