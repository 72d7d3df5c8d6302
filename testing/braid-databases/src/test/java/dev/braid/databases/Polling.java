package dev.braid.databases;

import java.util.concurrent.Callable;

/** Polls for a condition, because a database server cannot notify the test. */
final class Polling {

    private Polling() {}

    static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(1); // the test's timeout interrupts this
        }
    }
}
