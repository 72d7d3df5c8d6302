package dev.braid.cli.view;

/** Why a run was stopped, in the words of the command. */
final class StopReason extends Exception {

    private static final long serialVersionUID = 1;

    StopReason(String message) {
        super(message, null, false, false);
    }
}
