package dev.braid.cli.console;

/** The exit statuses of the command. */
public final class ExitStatus {

    public static final int OK = 0;
    /** A job failed, the input could not be read, or the output could not be written. */
    public static final int FAILED = 1;
    /** The command line is invalid. */
    public static final int USAGE = 2;
    /** The run timed out. The {@code timeout} utility uses the same status. */
    public static final int TIMED_OUT = 124;
    /** Braid itself could not run because a resource limit was too low. The launcher uses the same status. */
    public static final int NOT_STARTED = 125;
    /** If a signal stops the run, the exit status is this value plus the signal number, as in a shell. */
    public static final int SIGNAL_BASE = 128;
    /** {@code SIGQUIT} cut the input short. */
    public static final int QUIT = 131;
    /** The output pipe was closed by its reader. This is {@link #SIGNAL_BASE} plus {@code SIGPIPE}, as in a shell. */
    public static final int BROKEN_PIPE = 141;

    private ExitStatus() {}
}
