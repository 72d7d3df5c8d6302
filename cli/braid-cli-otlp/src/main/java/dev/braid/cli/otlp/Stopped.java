package dev.braid.cli.otlp;

/**
 * Indicates that a job or the run was stopped without having failed. Do not rename this class, because its name appears in traces as the
 * type of the cause.
 */
final class Stopped extends Exception {

    private static final long serialVersionUID = 1;

    Stopped(String reason) {
        super(reason, null, false, false);
    }
}
