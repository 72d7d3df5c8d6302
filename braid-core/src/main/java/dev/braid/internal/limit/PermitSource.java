package dev.braid.internal.limit;

import java.util.List;

/**
 * The source of an attempt's permits: either the {@link PermitPool} itself, or a wrapper that counts the attempt in a {@link PermitDemand}.
 */
abstract class PermitSource {

    /** Takes {@code weight} permits if they are free and nobody is waiting for them. */
    abstract boolean tryTake(int weight, List<Object> laneKeys);

    /** Queues {@code entry}, whose waiter is signaled once it has its permits. Returns false if too many requests would be waiting. */
    abstract boolean tryEnqueue(QueueEntry entry, int maxWaiting);

    /** Removes {@code entry} from the queue, or takes its permits back if it has been served. */
    abstract void abandon(QueueEntry entry);

    /**
     * Returns permits to the pool. Does not block.
     *
     * @param latency how long the attempt that held them took, in nanoseconds, or one of the sentinel values in {@link AdaptiveLimit}
     */
    abstract void release(int weight, long latency);
}
