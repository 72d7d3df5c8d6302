package dev.braid.test.internal;

/** Rethrows exceptions. */
public final class Exceptions {

    private Exceptions() {}

    /**
     * Throws {@code thrown} unchanged, even if it is not an {@code X}. This method never returns; write {@code throw sneakyThrow(t)} to
     * make that clear to the compiler.
     */
    @SuppressWarnings("unchecked")
    public static <X extends Throwable> RuntimeException sneakyThrow(Throwable thrown) throws X {
        throw (X) thrown;
    }
}
