package dev.braid.cli.script;

/** Thrown if values cannot be passed to a script safely. The message gives the cause and the remedy. */
public final class ScriptException extends Exception {

    private static final long serialVersionUID = 1;

    ScriptException(String message) {
        super(message);
    }
}
