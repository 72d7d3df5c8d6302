package dev.braid.databases;

import java.util.concurrent.Callable;

/** Waits for a database server, which cannot signal a latch. */
final class Polling {

    private Polling() {}

    static void await(Callable<Boolean> condition) throws Exception {
        while (!condition.call()) {
            Thread.sleep(1); // the test's timeout interrupts this
        }
    }
}
