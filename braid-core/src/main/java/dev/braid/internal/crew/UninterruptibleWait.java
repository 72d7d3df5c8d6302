package dev.braid.internal.crew;

/** Waits until the end, and restores an interrupt afterward. */
public final class UninterruptibleWait {

    /** The object to wait for implements this itself, because there may be no memory for a new object. */
    @FunctionalInterface
    public interface Awaitable {
        void await() throws InterruptedException;
    }

    private UninterruptibleWait() {}

    public static void await(Awaitable awaitable) {
        boolean interrupted = false;
        while (true) {
            try {
                awaitable.await();
                break;
            } catch (InterruptedException | OutOfMemoryError e) { // the latter if there is no memory for the former
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
