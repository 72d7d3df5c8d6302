package dev.braid.cli.process;

import dev.braid.cli.os.Libc;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellBuiltins;

/** Thrown if a program could not be started. The message includes the program's name and the reason. */
public final class SpawnException extends Exception {

    private static final long serialVersionUID = 1;
    private static final String SHELL_CHARACTERS = " ;|&<>$";

    private static final int NOT_FOUND = 127;
    private static final int NOT_STARTED = 126;

    private enum Kind {
        BAD_COMMAND,
        SHORTAGE,
        /** A shortage that is worth waiting out while other processes are running. */
        TEMPORARY_SHORTAGE
    }

    private final int exitStatus;
    private final Kind kind;

    private SpawnException(int exitStatus, String message, Kind kind) {
        super(message);
        this.exitStatus = exitStatus;
        this.kind = kind;
    }

    private SpawnException(int exitStatus, String message) {
        this(exitStatus, message, Kind.BAD_COMMAND);
    }

    static SpawnException notFound(Bytes program) {
        String what = program.latin1().indexOf('/') >= 0 ? ": no such file" : ": command not found";
        boolean isScript = ShellBuiltins.contains(program.latin1())
                || program.latin1().chars().anyMatch(c -> SHELL_CHARACTERS.indexOf(c) >= 0);
        String name = program.latin1().isEmpty() ? "''" : program.toString();
        String hint = isScript ? "; to run it in a shell, quote the whole command, as in 'cd {} && make', without -q" : "";
        String commandsHint = program.latin1().contains(" ") ? "; if the input lines are whole commands, omit {}" : "";
        return new SpawnException(NOT_FOUND, name + what + commandsHint + hint);
    }

    static SpawnException isFolder(Bytes file) {
        return new SpawnException(NOT_STARTED, file + ": is a directory");
    }

    static SpawnException notExecutable(Bytes file) {
        return new SpawnException(NOT_STARTED, file + ": not executable");
    }

    static SpawnException failed(Bytes program, String reason) {
        return new SpawnException(NOT_STARTED, program + ": could not be started: " + reason);
    }

    /** Creates the exception for a failed system call. {@code result} is the negated {@code errno}. */
    static SpawnException failed(Bytes program, int result, String reason) {
        Kind kind = Libc.isShortage(result) ? Kind.SHORTAGE : Kind.BAD_COMMAND;
        return new SpawnException(NOT_STARTED, program + ": could not be started: " + reason, kind);
    }

    /** Creates the exception for a temporary shortage of processes or memory. */
    static SpawnException temporary(Bytes program, String reason) {
        String message = program + ": could not be started: " + reason + "; lower -j, or raise ulimit -u";
        return new SpawnException(NOT_STARTED, message, Kind.TEMPORARY_SHORTAGE);
    }

    /** Creates the exception for a program that a cluster member could not start. */
    public static SpawnException elsewhere(int exitStatus, String message) {
        return new SpawnException(exitStatus, message);
    }

    /** Creates the exception for a cluster member that lacked the resources to start the program. */
    public static SpawnException shortageElsewhere(String message) {
        return new SpawnException(NOT_STARTED, message, Kind.SHORTAGE);
    }

    /** Returns whether the cause was a lack of resources, such as processes or file descriptors, rather than the command itself. */
    public boolean isShortage() {
        return kind != Kind.BAD_COMMAND;
    }

    boolean isNotFound() {
        return exitStatus == NOT_FOUND;
    }

    /** Returns whether a retry may succeed after other processes have exited. */
    boolean isTemporary() {
        return kind == Kind.TEMPORARY_SHORTAGE;
    }

    /** Returns the exit status that a shell would report: 127 if the program was not found, 126 if it could not be started. */
    public int exitStatus() {
        return exitStatus;
    }
}
