package dev.braid.verification.support;

/** A task failure that omits its stack trace and is therefore cheap to create. */
public final class StacklessException extends Exception {
    private static final long serialVersionUID = 1;

    public StacklessException(String message) {
        super(message, null, true, false);
    }
}
