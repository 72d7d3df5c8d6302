package dev.braid.benchmarks.adaptive;

import java.util.random.RandomGenerator;

/**
 * A batch and the server that it calls.
 *
 * @param clients the number of clients that divide the tasks among them, each with a concurrency limit of its own
 */
record Scenario(String name, int tasks, int clients, Capacity capacity, Timing timing, Errors errors) {

    /**
     * The durations of calls, in milliseconds. The server's work is log-uniformly distributed between {@code shortest} and {@code longest}.
     *
     * @param network the mean round-trip time, which is all that a rejection takes
     * @param timeout the client's task timeout
     */
    record Timing(int shortest, int longest, int network, int timeout) {

        private static final int AN_HOUR = 3_600_000;

        Timing(int shortest, int longest, int network) {
            this(shortest, longest, network, AN_HOUR);
        }

        double work(RandomGenerator random) {
            return shortest * StrictMath.pow((double) longest / shortest, random.nextDouble());
        }

        double meanWork() {
            return shortest == longest ? shortest : (longest - shortest) / StrictMath.log((double) longest / shortest);
        }

        /** Returns the delay before the first retry. */
        int backoff() {
            return meanWork() > 1000 ? 1000 : 100;
        }
    }

    /**
     * The failures that are unrelated to load.
     *
     * @param quickShare the share of calls that fail as quickly as a rejection
     * @param lateShare the share of calls that fail after the server has done their work
     */
    record Errors(double quickShare, double lateShare) {

        static final Errors NONE = new Errors(0, 0);
    }

    Scenario(String name, int tasks, Capacity capacity, Timing timing) {
        this(name, tasks, 1, capacity, timing, Errors.NONE);
    }

    Scenario withClients(int count) {
        return new Scenario(name + ", " + count + " clients", tasks, count, capacity, timing, errors);
    }

    Scenario withQuickErrors(int percent) {
        return new Scenario(name + ", " + percent + "% fail at once", tasks, clients, capacity, timing, new Errors(percent / 100.0, 0));
    }

    Scenario withLateErrors(int percent) {
        return new Scenario(name + ", " + percent + "% fail late", tasks, clients, capacity, timing, new Errors(0, percent / 100.0));
    }

    /** Returns each client's share of the concurrency that just uses up the server's capacity. */
    int idealLimit(double now) {
        return capacity.idealLimit(now, timing.meanWork() + timing.network()) / clients;
    }
}
