package dev.braid.test.cluster;

import dev.braid.engine.MemberProfile;
import dev.braid.test.TestCluster;

/** Creates test clusters in which a task can find out which member is running it. */
final class Members {

    private Members() {}

    static TestCluster ofSlots(int slots, String... names) {
        TestCluster cluster = TestCluster.ofSlots(slots);
        for (String name : names) {
            start(cluster, name);
        }
        return cluster;
    }

    /** Returns a cluster of identical members named m0, m1, and so on. */
    static TestCluster numbered(int count, MemberProfile profile) {
        TestCluster cluster = TestCluster.of();
        for (int i = 0; i < count; i++) {
            start(cluster, "m" + i, profile);
        }
        return cluster;
    }

    /**
     * Starts a member with a class loader that is named after the member. The member's tasks see that loader as their context class loader.
     */
    static void start(TestCluster cluster, String name) {
        withLoader(loaderOf(name), () -> cluster.start(name));
    }

    static void start(TestCluster cluster, String name, MemberProfile profile) {
        withLoader(loaderOf(name), () -> cluster.start(name, profile));
    }

    private static ClassLoader loaderOf(String name) {
        return new ClassLoader(name, Thread.currentThread().getContextClassLoader()) {};
    }

    /** Runs {@code start} with {@code loader} as the context class loader, so that any member started by that action uses the loader. */
    static void withLoader(ClassLoader loader, Runnable start) {
        Thread thread = Thread.currentThread();
        ClassLoader own = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            start.run();
        } finally {
            thread.setContextClassLoader(own);
        }
    }

    /** Returns the name of the member that runs the calling task. */
    static String current() {
        return Thread.currentThread().getContextClassLoader().getName();
    }
}
