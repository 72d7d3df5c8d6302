package dev.braid.test.cluster;

import dev.braid.engine.MemberProfile;
import dev.braid.test.TestCluster;

/** Clusters whose tasks can find out which member runs them. */
final class Members {

    private Members() {}

    static TestCluster ofSlots(int slots, String... names) {
        TestCluster cluster = TestCluster.ofSlots(slots);
        for (String name : names) {
            start(cluster, name);
        }
        return cluster;
    }

    /** Returns a cluster of equal members, named m0, m1, and so on. */
    static TestCluster numbered(int count, MemberProfile profile) {
        TestCluster cluster = TestCluster.of();
        for (int i = 0; i < count; i++) {
            start(cluster, "m" + i, profile);
        }
        return cluster;
    }

    /** Starts a member with a class loader that has its name; its tasks' threads have that loader. */
    static void start(TestCluster cluster, String name) {
        withLoader(loaderOf(name), () -> cluster.start(name));
    }

    static void start(TestCluster cluster, String name, MemberProfile profile) {
        withLoader(loaderOf(name), () -> cluster.start(name, profile));
    }

    private static ClassLoader loaderOf(String name) {
        return new ClassLoader(name, Thread.currentThread().getContextClassLoader()) {};
    }

    /** Members that {@code start} starts find their classes by {@code loader}. */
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
