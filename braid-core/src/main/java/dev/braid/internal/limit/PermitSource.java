package dev.braid.internal.limit;

import java.util.List;

/** Where an attempt gets its permits: from the {@link PermitPool} itself, or through a {@link PermitDemand} that counts the attempt. */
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
     * @param latency how long the attempt that held them took, in nanoseconds, or a value that {@link AdaptiveLimit} has in place of that
     */
    abstract void release(int weight, long latency);
}
