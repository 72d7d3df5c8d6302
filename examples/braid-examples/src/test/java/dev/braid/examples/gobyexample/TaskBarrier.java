package dev.braid.examples.gobyexample;

import java.util.concurrent.CountDownLatch;

/** A barrier that blocks tasks until all of them have arrived, which forces them to run concurrently on separate threads. */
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
