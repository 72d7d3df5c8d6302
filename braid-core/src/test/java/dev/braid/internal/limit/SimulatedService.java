package dev.braid.internal.limit;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.ToDoubleFunction;

/**
 * Simulates a service that processes a fixed number of attempts concurrently and queues the rest. Also simulates clients that saturate an
 * {@link AdaptiveLimit}. One unit of simulated time is the initial mean duration of an attempt.
 */
final class SimulatedService {

    private static final double NANOS_PER_UNIT = 1e7;

    private final AdaptiveLimit limit;
    private final ToDoubleFunction<Random> duration;
    private final Random random = new Random(42);

    private final Queue<Double> queue = new ArrayDeque<>(); // the arrival times of the queued attempts
    // Each element is {finish time, arrival time}.
    private final PriorityQueue<double[]> working = new PriorityQueue<>((one, other) -> Double.compare(one[0], other[0]));
    private int capacity;
    private double slowness = 1;
    private double failing;
    private double now;
    private int clients = Integer.MAX_VALUE;

    /** Creates a service. {@code duration} returns the duration of an attempt, with a mean of 1. */
    SimulatedService(AdaptiveLimit limit, int capacity, ToDoubleFunction<Random> duration) {
        this.limit = limit;
        this.capacity = capacity;
        this.duration = duration;
    }

    void setCapacity(int attempts) {
        capacity = attempts;
    }

    /** Multiplies the initial duration of each attempt by {@code factor}. */
    void setSlowness(double factor) {
        slowness = factor;
    }

    /** Sets the fraction of attempts that fail. */
    void setFailing(double share) {
        failing = share;
    }

    /** Caps the clients' concurrent attempts, even if the adaptive limit allows more. */
    void setClients(int number) {
        clients = number;
    }

    /**
     * Measurements of the service over an interval.
     *
     * @param use the fraction of the service's capacity that was used
     * @param meanLimit the mean limit, sampled whenever an attempt finishes
     */
    record ServiceMeasurement(double use, double meanLimit) {}

    /** Runs the simulation for {@code units} of time. */
    ServiceMeasurement run(double units) {
        double end = now + units;
        double worked = 0;
        double limits = 0;
        int ended = 0;
        while (true) {
            while (held() < Math.min(clients, limit.permits())) {
                queue.add(now);
            }
            while (working.size() < capacity && !queue.isEmpty()) {
                double takes = slowness * duration.applyAsDouble(random);
                working.add(new double[] {now + takes, queue.remove()});
                worked += takes;
            }
            if (working.element()[0] > end) {
                now = end;
                return new ServiceMeasurement(worked / units / capacity, limits / ended);
            }
            int held = held();
            double[] attempt = working.remove();
            now = attempt[0];
            limits += limit.permits();
            ended++;
            long latency = random.nextDouble() < failing ? AdaptiveLimit.FAILED : (long) ((now - attempt[1]) * NANOS_PER_UNIT);
            limit.record(latency, 1, held, held < clients ? 1 : 0);
        }
    }

    private int held() {
        return queue.size() + working.size();
    }
}
