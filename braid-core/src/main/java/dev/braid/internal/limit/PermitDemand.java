package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells a pool how many of an executor's tasks are about to arrive, so that a full queue can be predicted when a task is submitted.
 *
 * <p>A task is <em>pending</em> from its submission until its thread arrives at the pool, and <em>present</em> while it waits for permits
 * or holds them. The executor's other limits let only some of these tasks be <em>active</em>; the rest wait in the executor, and arrive
 * only when another task has left. The active tasks that are not yet present count toward the queue bound. This executor counts all of
 * them, whereas other executors count only the tasks that nothing else can delay ({@link ArrivalDelay}).
 *
 * <p>The counts change under the pool's lock, atomically with the pool's own state. Otherwise a task could briefly be counted twice,
 * causing a submission to be rejected although the queue has room. Or a task could briefly go uncounted, allowing a whole burst to be
 * accepted.
 *
 * <p>Nothing is reserved, so another user of the pool may still take a place in the queue that was predicted to be free. Taking the permits
 * at submission would prevent that, but could deadlock: a task that holds permits might be queued behind a task that needs those permits.
 */
public final class PermitDemand {

    private final PermitRequest request;
    private final PermitPool pool;
    private final List<Object> laneKeys;
    private final ArrivalDelay outlook;

    /** How many tasks can be active at once, as of the last submission. */
    @GuardedBy("pool")
    private int maxActive;

    /** The number of pending and present tasks that are within their groups' concurrency limits. */
    @GuardedBy("pool")
    private int eligible;

    @GuardedBy("pool")
    private int present;

    /** The number of unfinished tasks that have reached the pool. They may be present, backing off, or about to finish. */
    @GuardedBy("pool")
    private int started;

    @GuardedBy("pool")
    private int pending;

    @GuardedBy("pool")
    private long pendingWeight;

    /** This executor's share of the attempts that the pool expects. */
    @GuardedBy("pool")
    private int expected;

    @GuardedBy("pool")
    private long expectedWeight;

    /** A task that may have been announced to its permit pools at submission. */
    public interface ExpectedTask {

        /** Returns the task's forecast for {@code pool}; null if it has none. */
        @Nullable Forecast forecastFor(PermitPool pool);
    }

    /**
     * Describes what may delay active tasks on their way to the pool. Delayed tasks must not make an idle pool look full to other
     * executors.
     */
    public enum ArrivalDelay {
        IMMINENT,

        /** The tasks may be delayed by retries, because a task that has left the pool keeps its concurrency slot during backoff. */
        BEHIND_RETRIES,

        BEHIND_ANOTHER_POOL
    }

    public PermitDemand(PermitRequest request, LimitSet limits, ArrivalDelay outlook) {
        this.request = request;
        this.pool = request.pool();
        Stream<Object> pools = limits.permits().stream().map(PermitRequest::pool);
        this.laneKeys = PoolLanes.keysAt(pool, Stream.concat(pools, limits.rates().stream().map(RateRequest::limiter)).toList());
        this.outlook = outlook;
    }

    /** Creates a group in which at most {@code limit} tasks are active at once. For example, the tasks that share a key form a group. */
    public DemandGroup newGroup(int limit) {
        return new DemandGroup(limit);
    }

    @GuardedBy("pool")
    private int arriving() {
        return Math.max(0, Math.min(maxActive, eligible) - present);
    }

    /**
     * Estimates the total weight of the given number of pending tasks. Uses the average weight, because any pending task may arrive next.
     */
    @GuardedBy("pool")
    private long weightOf(int tasks) {
        return tasks == 0 ? 0 : Math.round((double) pendingWeight / pending * tasks);
    }

    @GuardedBy("pool")
    private void updatePool() {
        int absent = outlook == ArrivalDelay.BEHIND_RETRIES ? Math.max(0, started - present) : 0;
        int tasks = outlook == ArrivalDelay.BEHIND_ANOTHER_POOL ? 0 : Math.max(0, arriving() - absent);
        long weight = weightOf(tasks);
        pool.addExpected(tasks - expected, weight - expectedWeight);
        expected = tasks;
        expectedWeight = weight;
    }

    /** Tasks that share a concurrency limit. */
    public final class DemandGroup {

        private final int limit;

        @GuardedBy("pool")
        private int tasks;

        private DemandGroup(int limit) {
            this.limit = limit;
        }

        /** Adds a pending task, given that {@code concurrency} of the executor's tasks can reach the pool at once. */
        public Forecast add(int weight, int concurrency) {
            var forecast = new Forecast(this, weight);
            synchronized (pool) {
                maxActive = concurrency;
                pending++;
                pendingWeight += weight;
                count(1);
            }
            return forecast;
        }

        /**
         * Like {@link #add}, but rejects the task if the queue would overflow. The new task counts toward the queue length only if it would
         * go straight to the pool.
         *
         * @throws dev.braid.QueueFullException if the queue would overflow
         */
        public Forecast addOrReject(int weight, int concurrency) {
            int ahead;
            synchronized (pool) {
                int self = tasks < limit && eligible < concurrency ? 1 : 0;
                int unannounced = arriving() - expected;
                long totalWeight = weightOf(unannounced) + (long) self * weight;
                if (pool.predictWaiting(unannounced + self, totalWeight, laneKeys) <= request.maxWaiting()) {
                    Forecast forecast = add(weight, concurrency);
                    forecast.isAccepted = true;
                    return forecast;
                }
                pool.countRejection();
                ahead = pool.expected() + unannounced;
            }
            throw request.rejection(ahead);
        }

        private void count(int change) {
            synchronized (pool) {
                eligible += Math.min(limit, tasks + change) - Math.min(limit, tasks);
                tasks += change;
                updatePool();
            }
        }
    }

    /** One task's contribution to the demand. The forecast must be closed when the task has finished or will never run. */
    public final class Forecast {

        private final DemandGroup group;
        private final int weight;

        @GuardedBy("pool")
        private boolean isPending = true;

        @GuardedBy("pool")
        private boolean isStarted;

        /**
         * Whether the task passed the queue bound check at submission. If so, the task must not be rejected when it reacquires yielded
         * permits.
         */
        private boolean isAccepted;

        private Forecast(DemandGroup group, int weight) {
            this.group = group;
            this.weight = weight;
        }

        public boolean isFor(PermitPool other) {
            return pool == other;
        }

        /** Stops counting the task. May be called repeatedly. */
        public void close() {
            synchronized (pool) {
                if (isPending) {
                    isPending = false;
                    pending--;
                    pendingWeight -= weight;
                    group.count(-1);
                } else if (isStarted) {
                    isStarted = false;
                    started--;
                    updatePool();
                }
            }
        }

        private void start() {
            synchronized (pool) {
                close();
                isStarted = true;
                started++;
            }
        }

        PermitSource newAttempt() {
            return new CountedAttempt(this);
        }
    }

    /** Counts one attempt as present while it is in the pool. */
    private final class CountedAttempt extends PermitSource {

        private final Forecast forecast;

        @GuardedBy("pool")
        private boolean isPresent;

        CountedAttempt(Forecast forecast) {
            this.forecast = forecast;
        }

        @Override
        boolean tryTake(int weight, List<Object> keys) {
            synchronized (pool) {
                return arriveIf(pool.tryTake(weight, keys));
            }
        }

        @Override
        boolean tryEnqueue(QueueEntry entry, int maxWaiting) {
            synchronized (pool) {
                entry.displaceable = false; // the executor has accepted the task
                return entry.returning
                        ? pool.tryEnqueue(entry, forecast.isAccepted ? Integer.MAX_VALUE : maxWaiting)
                        : arriveIf(pool.tryEnqueue(entry, maxWaiting));
            }
        }

        @Override
        void abandon(QueueEntry entry) {
            synchronized (pool) {
                pool.abandon(entry);
                leave();
            }
        }

        @Override
        void release(int weight, long latency) {
            synchronized (pool) {
                pool.release(weight, latency);
                leave();
            }
        }

        @GuardedBy("pool")
        private boolean arriveIf(boolean admitted) {
            if (admitted) {
                forecast.start();
                isPresent = true;
                present++;
                forecast.group.count(1);
            }
            return admitted;
        }

        @GuardedBy("pool")
        private void leave() {
            if (isPresent) {
                isPresent = false;
                present--;
                forecast.group.count(-1);
            }
        }
    }
}
