package dev.braid.benchmarks.adaptive;

import java.util.PriorityQueue;
import java.util.Queue;
import java.util.function.DoubleSupplier;
import java.util.function.DoubleToIntFunction;
import java.util.random.RandomGenerator;

/** The hidden limit of a simulated server. All times are in milliseconds. */
sealed interface Capacity {

    /** Returns the concurrency that just uses up this capacity at time {@code now}, if calls take {@code meanLatency}. */
    int idealLimit(double now, double meanLatency);

    /** Creates the state for one run. {@code work} supplies the durations of other clients' calls. */
    Gate open(RandomGenerator random, DoubleSupplier work, double meanWork);

    /** Decides whether and when a call is served. */
    @FunctionalInterface
    interface Gate {

        double REJECTED = -1;

        /** Returns how long a call that arrives at {@code now} waits at the server, or {@link #REJECTED}. */
        double admit(double now, double work);
    }

    /**
     * Rejects calls while all slots are busy.
     *
     * @param slotsAt the number of slots at a given time
     * @param othersLoad the mean number of slots that other clients ask for; their calls arrive at random
     */
    record Slots(DoubleToIntFunction slotsAt, int othersLoad) implements Capacity {

        @Override
        public int idealLimit(double now, double meanLatency) {
            return slotsAt.applyAsInt(now) - othersLoad;
        }

        @Override
        public Gate open(RandomGenerator random, DoubleSupplier othersWork, double meanWork) {
            return new Gate() {
                private final Queue<Double> finishTimes = new PriorityQueue<>();
                private double nextOther = othersLoad == 0 ? Double.POSITIVE_INFINITY : 0;

                @Override
                public double admit(double now, double work) {
                    while (nextOther <= now) {
                        tryOccupy(nextOther, othersWork.getAsDouble());
                        nextOther += random.nextExponential() * meanWork / othersLoad;
                    }
                    return tryOccupy(now, work) ? 0 : REJECTED;
                }

                private boolean tryOccupy(double now, double work) {
                    while (!finishTimes.isEmpty() && finishTimes.element() < now + 1e-3) { // allows for the clock's rounding
                        finishTimes.remove();
                    }
                    return finishTimes.size() < slotsAt.applyAsInt(now) && finishTimes.add(now + work);
                }
            };
        }
    }

    /** Rejects calls while a token bucket is empty. The bucket starts full. */
    record Bucket(int perSecond, int burst) implements Capacity {

        @Override
        public int idealLimit(double now, double meanLatency) {
            return (int) Math.round(perSecond * meanLatency / 1000);
        }

        @Override
        public Gate open(RandomGenerator random, DoubleSupplier othersWork, double meanWork) {
            return new Gate() {
                private final double interval = 1000.0 / perSecond;
                private double fullAt;

                @Override
                public double admit(double now, double work) {
                    if (fullAt - now > (burst - 1) * interval) {
                        return REJECTED;
                    }
                    fullAt = Math.max(fullAt, now) + interval;
                    return 0;
                }
            };
        }
    }

    /** Rejects calls for the rest of a second once that second's quota is used up. */
    record Window(int perSecond) implements Capacity {

        @Override
        public int idealLimit(double now, double meanLatency) {
            return (int) Math.round(perSecond * meanLatency / 1000);
        }

        @Override
        public Gate open(RandomGenerator random, DoubleSupplier othersWork, double meanWork) {
            return new Gate() {
                private double resetAt = random.nextDouble(1000);
                private int used;

                @Override
                public double admit(double now, double work) {
                    while (resetAt <= now) {
                        resetAt += 1000;
                        used = 0;
                    }
                    return ++used <= perSecond ? 0 : REJECTED;
                }
            };
        }
    }

    /** Queues calls in arrival order while all workers are busy. A call is processed even if its client has given up. */
    record Workers(int count) implements Capacity {

        @Override
        public int idealLimit(double now, double meanLatency) {
            return count;
        }

        @Override
        public Gate open(RandomGenerator random, DoubleSupplier othersWork, double meanWork) {
            Queue<Double> finishTimes = new PriorityQueue<>();
            return (now, work) -> {
                double start = finishTimes.size() < count ? now : Math.max(now, finishTimes.remove());
                finishTimes.add(start + work);
                return start - now;
            };
        }
    }
}
