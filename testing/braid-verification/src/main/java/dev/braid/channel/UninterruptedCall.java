package dev.braid.channel;

/** A blocking call in a thread that is never interrupted. */
interface UninterruptedCall<T> {

    T call() throws InterruptedException;

    static <T> T callUninterrupted(UninterruptedCall<T> blocking) {
        try {
            return blocking.call();
        } catch (InterruptedException e) {
            throw new AssertionError("unexpected interrupt", e);
        }
    }
}
