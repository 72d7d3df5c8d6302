package dev.braid.internal.limit;

import org.jspecify.annotations.Nullable;

/** Where an attempt gets its permits: from the {@link PermitPool} itself, or through a {@link PermitDemand} that counts the attempt. */
abstract class PermitSource {

    /** Takes {@code weight} permits if they are free and nobody is waiting for them. {@code limits} is null if there is only this pool. */
    abstract boolean tryTake(int weight, @Nullable LimitSet limits);

    /** Queues {@code entry}, whose waiter is signalled once it has its permits. Returns false if too many requests would be waiting. */
    abstract boolean tryEnqueue(QueueEntry entry, int maxWaiting);

    /** Removes {@code entry} from the queue, or takes its permits back if it has been served. */
    abstract void abandon(QueueEntry entry);

    /** Gives up the right to take back permits that were {@linkplain PermitPool#yieldPermits yielded}. */
    abstract void forfeit(int weight, Object lane);

    /**
     * Returns permits to the pool. Does not block.
     *
     * @param latency how long the attempt that held them took, in nanoseconds, or a value that {@link AdaptiveLimit} has in place of that
     */
    abstract void release(int weight, long latency);
}
