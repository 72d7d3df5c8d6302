package dev.braid.support;

import java.util.concurrent.CountDownLatch;

/** Blocking calls for tests. The calls differ in how they respond to an interrupt. */
public final class Blocking {

    private Blocking() {}

    /** Blocks until the thread is interrupted, which is how Braid cancels a task. */
    public static void untilCancelled() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    /** Waits for the latch in code that cannot throw checked exceptions. An interrupt causes an {@link AssertionError}. */
    public static void awaitOrFail(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** Waits for the latch and swallows interrupts, like a task that ignores cancellation. */
    public static void awaitIgnoringInterrupts(CountDownLatch latch) {
        while (true) {
            try {
                latch.await();
                return;
            } catch (InterruptedException _) {
                // Keep waiting.
            }
        }
    }
}
