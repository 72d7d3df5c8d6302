package dev.braid.benchmarks.adaptive;

import java.util.SplittableRandom;

/** The simulated server of one run. All times are in milliseconds. No locks are needed, because only one thread runs at a time. */
final class Server {

    enum Status { OK, TOO_MANY_REQUESTS, ERROR }

    /** A response, and the time until it reaches the client. */
    record Reply(Status status, double millis) {}

    private final Scenario scenario;
    private final SplittableRandom random;
    private final Capacity.Gate gate;

    private int rejections;
    private int served;
    private double totalLatency;

    Server(Scenario scenario, long seed) {
        this.scenario = scenario;
        this.random = new SplittableRandom(seed);
        SplittableRandom others = random.split();
        this.gate = scenario.capacity().open(others, () -> scenario.timing().work(others), scenario.timing().meanWork());
    }

    Reply answer(double now) {
        double work = scenario.timing().work(random);
        double roundTrip = scenario.timing().network() * random.nextDouble(0.5, 1.5);
        if (random.nextDouble() < scenario.errors().quickShare()) {
            return new Reply(Status.ERROR, roundTrip);
        }
        double wait = gate.admit(now, work);
        if (wait == Capacity.Gate.REJECTED) {
            rejections++;
            return new Reply(Status.TOO_MANY_REQUESTS, roundTrip);
        }
        double latency = roundTrip + wait + work;
        served++;
        totalLatency += latency;
        if (latency >= scenario.timing().timeout()) {
            rejections++;
        }
        return new Reply(random.nextDouble() < scenario.errors().lateShare() ? Status.ERROR : Status.OK, latency);
    }

    /** Returns the number of calls that were rejected or took longer than the client's timeout. */
    int rejections() {
        return rejections;
    }

    /** Returns the mean latency of the calls that were processed. */
    double meanLatency() {
        return totalLatency / served;
    }
}
