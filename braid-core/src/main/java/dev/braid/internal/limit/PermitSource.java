package dev.braid.internal.limit;

import java.util.List;

/**
 * The source of an attempt's permits: either the {@link PermitPool} itself, or a wrapper that counts the attempt in a {@link PermitDemand}.
 */
abstract class PermitSource {

    /** Takes {@code weight} permits if they are free and nobody is waiting for them. */
    abstract boolean tryTake(int weight, List<Object> laneKeys);

    /**
     * Queues {@code entry}. The entry's waiter is signaled once the permits are granted. Returns false if too many requests would be
     * waiting.
     */
    abstract boolean tryEnqueue(QueueEntry entry, int maxWaiting);

    /** Removes {@code entry} from the queue. If the entry has already been granted its permits, takes them back instead. */
    abstract void abandon(QueueEntry entry);

    /**
     * Returns permits to the pool. Does not block.
     *
     * @param latency the duration of the attempt that held the permits, in nanoseconds, or one of the sentinel values in
     *     {@link AdaptiveLimit}
     */
    abstract void release(int weight, long latency);
}
