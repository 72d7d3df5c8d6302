package dev.braid.examples.gobyexample;

import java.util.concurrent.CountDownLatch;

/** A barrier that lets tasks continue only when all have reached it. So all must run at once, each on a thread of its own. */
final class TaskBarrier {

    private final CountDownLatch missing;

    TaskBarrier(int tasks) {
        this.missing = new CountDownLatch(tasks);
    }

    /** Waits until all tasks have called this, then returns {@code value}. */
    <T> T pass(T value) {
        missing.countDown();
        try {
            missing.await();
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return value;
    }
}
