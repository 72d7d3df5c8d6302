package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A thread's entry in a queue for permits or tokens. The mutable fields are written under the lock of the pool or rate limiter that owns
 * the queue.
 */
final class QueueEntry extends IntrusiveList.Node<QueueEntry> {

    final Waiter waiter;
    final ContextNode context;

    final Requester requester;
    final boolean isHedge;
    final boolean isLate;

    final long cost;

    /** When the wait started. Times are recorded only if there is a deadline. */
    final long arrivedAt;

    /** The position in arrival order, starting at 1; negative for {@link RemoteTokens}, and 0 until the entry is queued. */
    long ticket;

    /** The sort key in the queue: the ticket, or a smaller value if the entry was promoted. */
    long position;

    /** Whether the entry has been chosen to be served next, at time {@link #selectedAt}. A selected entry is never skipped. */
    boolean selected;

    long selectedAt;

    /** Null unless the entry is in a {@link WaitQueue}. */
    @Nullable WaitLine line;

    // Whether the entry is currently considered unable to meet its deadline, and whether it ever was.
    boolean hopeless;
    boolean skipped;

    /** Whether the entry has been granted its permits, or a reservation for its tokens. */
    boolean granted;

    /** Whether the attempt must still check other rate limits after this rate limit has served it. */
    boolean needsOtherRates;

    /** Null unless the attempt has had to wait for another limit since this rate limit served it. */
    @Nullable RateLease rateLease;

    /** Runs under the limit's lock when a pool grants the permits, or when a rate limiter cannot supply the tokens before the deadline. */
    Runnable listener = () -> {};

    /** Whether the attempt is waiting to take back permits that it has yielded. */
    boolean returning;

    // The keys from PoolLanes.keysAt, the index of the lane that the entry has reached, and the time at which that lane's lease expires.
    List<Object> laneKeys = List.of();
    int lane = -1;
    @Nullable Long leaseEnd;

    // Whether a full queue may reject this entry in favor of a later entry, and whether that has happened.
    boolean displaceable;
    boolean displaced;

    /** Whether the attempt has returned a result; written and read by the attempt's thread. */
    boolean succeeded;

    /** The call that the attempt belongs to; known only under overload. */
    @Nullable CallState call;

    QueueEntry(ContextNode context, Requester requester, long cost) {
        this.waiter = new Waiter(context);
        this.context = context;
        this.requester = requester;
        this.isHedge = requester.isHedge();
        this.isLate = requester.isLate();
        this.cost = cost;
        this.arrivedAt = hasDeadline() ? host().nanoTime() : 0;
    }

    boolean hasDeadline() {
        return deadline() != ContextNode.NO_DEADLINE;
    }

    long deadline() {
        return requester.pausesTaskTimeout() ? context.fixedDeadlineNanos() : context.deadlineNanos();
    }

    /** Returns the time that the attempt had left when it arrived. */
    long budget() {
        return deadline() - arrivedAt;
    }

    /** Returns the position, for comparison with reservations. An entry that has been skipped ranks behind all reservations. */
    long rank() {
        return skipped ? Long.MAX_VALUE : position;
    }

    Host host() {
        return context.host();
    }

    /** Returns the queue length including this entry. The given {@code length} excludes this entry if the entry is not queued yet. */
    int countedIn(int length) {
        return ticket == 0 ? length + 1 : length;
    }
}
