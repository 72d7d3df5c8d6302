package dev.braid.internal.crew;

/** Waits uninterruptibly, and restores the interrupt status afterward. */
public final class UninterruptibleWait {

    /** A blocking wait. The awaited object implements this interface directly, because there may be no memory to allocate a lambda. */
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
            } catch (InterruptedException | OutOfMemoryError e) {
                // An OutOfMemoryError means that allocating the InterruptedException failed.
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
