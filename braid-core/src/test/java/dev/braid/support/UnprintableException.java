package dev.braid.support;

/** A failure whose {@code getMessage} and {@code toString} throw. */
public final class UnprintableException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public UnprintableException() {}

    @Override
    public String getMessage() {
        throw new IllegalStateException("no message");
    }

    @Override
    public String toString() {
        throw new IllegalStateException("no text");
    }
}
