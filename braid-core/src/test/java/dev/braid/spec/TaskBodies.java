package dev.braid.spec;

/** Helper methods for the task bodies in this package's tests. */
final class TaskBodies {

    private TaskBodies() {}

    /** Keeps the task running a little longer, to expose a call that returns without waiting for its tasks. */
    static void linger() {
        for (int i = 0; i < 20; i++) {
            Thread.yield();
        }
    }
}
