package dev.braid.cli.process;

import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.ShellBuiltins;

/** A program could not be started. The message names the program and the reason. */
public final class SpawnException extends Exception {

    private static final long serialVersionUID = 1;
    private static final String SHELL_CHARACTERS = " ;|&<>$";

    private static final int NOT_FOUND = 127;
    private static final int NOT_STARTED = 126;

    private final int exitStatus;
    private final boolean isTemporary;

    private SpawnException(int exitStatus, String message, boolean isTemporary) {
        super(message);
        this.exitStatus = exitStatus;
        this.isTemporary = isTemporary;
    }

    private SpawnException(int exitStatus, String message) {
        this(exitStatus, message, false);
    }

    static SpawnException notFound(Bytes program) {
        String what = program.latin1().indexOf('/') >= 0 ? ": no such file" : ": command not found";
        boolean isScript = ShellBuiltins.contains(program.latin1())
                || program.latin1().chars().anyMatch(c -> SHELL_CHARACTERS.indexOf(c) >= 0);
        String name = program.latin1().isEmpty() ? "''" : program.toString();
        String hint = isScript ? "; to run it in a shell, quote the whole command, as in 'cd {} && make', without -q" : "";
        return new SpawnException(NOT_FOUND, name + what + hint);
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

    /** The system has no room for another process at the moment. */
    static SpawnException temporary(Bytes program, String reason) {
        return new SpawnException(NOT_STARTED, program + ": could not be started: " + reason + "; lower -j, or raise ulimit -u", true);
    }

    /** Another machine could not start the program, for the reason that {@code message} tells. */
    public static SpawnException elsewhere(int exitStatus, String message) {
        return new SpawnException(exitStatus, message);
    }

    boolean isNotFound() {
        return exitStatus == NOT_FOUND;
    }

    /** Returns whether the start may succeed after other processes have ended. */
    boolean isTemporary() {
        return isTemporary;
    }

    /** Returns the exit status that a shell would report: 127 if the program was not found, 126 if it could not be started. */
    public int exitStatus() {
        return exitStatus;
    }
}
