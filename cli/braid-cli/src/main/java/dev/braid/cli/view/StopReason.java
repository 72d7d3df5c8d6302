package dev.braid.cli.view;

/** Carries the command's explanation of why a run was stopped. */
final class StopReason extends Exception {

    private static final long serialVersionUID = 1;

    StopReason(String message) {
        super(message, null, false, false);
    }
}
