package dev.braid.internal.remote;

import dev.braid.internal.wire.Command;

/**
 * Computes the deadline by which a member must start a rate-limited task. Without a deadline, tasks would pile up in transit while the
 * member or the network hangs, and would then all start at once. Used under the lock of the {@link Cluster}.
 *
 * <p>The time allowed doubles whenever a deadline is missed, so that tasks still start on a link that stays slow.
 */
final class StartDeadlines {

    /** The base time allowed. It covers the time that a task normally spends in a member's queue when the task is sent in advance. */
    private static final long BASE_NANOS = 200_000_000;

    /** The transfer time allowed per byte, which is enough for a 1 Mbit/s link. */
    private static final long NANOS_PER_BYTE = 8_000;

    /** If the allowed time has been doubled, it is halved again after this long without a change. */
    private static final long DECAY_NANOS = 60_000_000_000L;

    private final Connection connection;
    private int doublings;
    private long changedAt; // on the member's clock
    private long lastTask;
    private long firstTaskSinceDoubling;

    StartDeadlines(Connection connection) {
        this.connection = connection;
    }

    /** Returns the {@linkplain Command.Begin#startBy deadline} for a task that is about to be sent. */
    long assign(SentTask task) {
        if (task.pacing == null) {
            return Command.Begin.ANY_TIME;
        }
        long now = connection.memberTime();
        while (doublings > 0 && now - changedAt >= DECAY_NANOS) {
            doublings--;
            changedAt += DECAY_NANOS;
        }
        lastTask = task.id;
        long transfer = NANOS_PER_BYTE * (connection.unconfirmedBytes() + task.argument.size());
        return now + ((BASE_NANOS + connection.latencyNanos() + transfer) << doublings);
    }

    /** Records that a task has missed its deadline. Misses by tasks that were sent with the same time allowance count as a single miss. */
    void onMissed(SentTask task) {
        if (task.id >= firstTaskSinceDoubling) {
            doublings++;
            changedAt = connection.memberTime();
            firstTaskSinceDoubling = lastTask + 1;
        }
    }
}
