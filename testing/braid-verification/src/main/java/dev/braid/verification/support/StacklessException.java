package dev.braid.verification.support;

/** A task's failure without a stack trace, so that it is cheap to create. */
public final class StacklessException extends Exception {
    private static final long serialVersionUID = 1;

    public StacklessException(String message) {
        super(message, null, true, false);
    }
}
