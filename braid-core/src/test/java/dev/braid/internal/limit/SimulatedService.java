package dev.braid.internal.limit;

import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.function.ToDoubleFunction;

/**
 * A service that works on a number of attempts at once and queues the others, and clients that always use up an {@link AdaptiveLimit}. Time
 * is simulated: a unit is how long an attempt takes on average at first.
 */
final class SimulatedService {

    private static final double NANOS_PER_UNIT = 1e7;

    private final AdaptiveLimit limit;
    private final ToDoubleFunction<Random> duration;
    private final Random random = new Random(42);

    private final Queue<Double> queue = new ArrayDeque<>(); // the times at which its attempts began
    private final PriorityQueue<double[]> working = new PriorityQueue<>((one, other) -> Double.compare(one[0], other[0])); // end, begin
    private int capacity;
    private double slowness = 1;
    private double failing;
    private double now;
    private int clients = Integer.MAX_VALUE;

    /** @param duration returns how long an attempt takes, 1 on average */
    SimulatedService(AdaptiveLimit limit, int capacity, ToDoubleFunction<Random> duration) {
        this.limit = limit;
        this.capacity = capacity;
        this.duration = duration;
    }

    void setCapacity(int attempts) {
        capacity = attempts;
    }

    /** Makes each attempt take {@code factor} times as long as at first. */
    void setSlowness(double factor) {
        slowness = factor;
    }

    /** Makes this share of the attempts fail. */
    void setFailing(double share) {
        failing = share;
    }

    /** Limits how many attempts the clients make at once, whatever the limit allows. */
    void setClients(int number) {
        clients = number;
    }

    /**
     * The state of the service during some time.
     *
     * @param use the share of its capacity that was used
     * @param meanLimit the mean limit at the end of an attempt
     */
    record Measured(double use, double meanLimit) {}

    /** Lets {@code units} of time pass. */
    Measured run(double units) {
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
                return new Measured(worked / units / capacity, limits / ended);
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
