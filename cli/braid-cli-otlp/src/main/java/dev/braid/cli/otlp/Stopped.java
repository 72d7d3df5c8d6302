package dev.braid.cli.otlp;

/**
 * Why a line or the run was stopped without a failure. Traces contain the name of this class as the type of the cause, so it must not
 * change.
 */
final class Stopped extends Exception {

    private static final long serialVersionUID = 1;

    Stopped(String reason) {
        super(reason, null, false, false);
    }
}
