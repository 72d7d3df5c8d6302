package dev.braid.spec;

import java.util.concurrent.CountDownLatch;

/** Helper methods for the task bodies in this package's tests. */
final class TaskBodies {

    private TaskBodies() {}

    /** Blocks until Braid interrupts the current thread. */
    static void untilCancelled() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    /** Keeps the task running a little longer, to expose a call that returns without waiting for its tasks. */
    static void linger() {
        for (int i = 0; i < 20; i++) {
            Thread.yield();
        }
    }

    /** Waits without throwing checked exceptions; an interrupt fails the test. */
    static void awaitOrFail(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
