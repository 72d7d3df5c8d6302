package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A weighted semaphore. Requests are served in {@link WaitQueue} order. As in Go's <a
 * href="https://pkg.go.dev/golang.org/x/sync/semaphore">semaphore</a>, a request for more permits than are free blocks all later requests,
 * so that the large request is not starved.
 *
 * <p>While no thread is waiting, permits are acquired and released with a CAS. A thread that has to wait disables this fast path
 * ({@link #QUEUED}) until the queue is empty again. All threads then use the lock, which preserves the order.
 *
 * <p>The pool can be resized. Shrinking it revokes no permits, so the number of held permits may exceed the size. A request that exceeds
 * the current size is served once no permits are held; otherwise that request and all later requests would wait forever.
 */
public final class PermitPool extends PermitSource {

    /** Set in {@link #state} while requests wait or permits are yielded. */
    private static final long QUEUED = 1L << 62;

    private static final long SEVERAL_COMBINATIONS = -1;

    private static final AtomicLong IDS = new AtomicLong();

    private final long id = IDS.incrementAndGet();
    private final OverloadControl overload = new OverloadControl(DurationEstimate.Pricing.BY_TIME);

    /**
     * See {@link #recordCombination}; initially 0. Any thread may write this field without locking, because a lost update only affects a
     * heuristic.
     */
    private volatile long combination;

    /**
     * The number of yielded permits that are reserved for the attempts that yielded them. Updated by any thread, possibly while it holds
     * another pool's lock.
     */
    private final AtomicLong reserved = new AtomicLong();

    /** Determines the pool size; null if the user sets the size. Guarded by this. */
    private final @Nullable AdaptiveLimit adaptive;

    /**
     * The number of held permits, plus the {@link #QUEUED} bit. Any thread may update the value with a CAS. While requests are waiting, the
     * thread must also hold the lock. This is not a VarHandle, because VarHandle call sites allocate on first use, so a release on a full
     * heap could fail and leak the permits.
     */
    private final AtomicLong state = new AtomicLong();

    /**
     * The pool size; written under the lock. A thread that has read the old size acquires permits as if it had arrived before the resize.
     */
    private volatile int total;

    @GuardedBy("this")
    private final WaitQueue waiting = new WaitQueue(overload);

    @GuardedBy("this")
    private final PoolLanes lanes = new PoolLanes(waiting.main());

    /** The attempts that are waiting to take back yielded permits. They are served before the rest of the queue. */
    @GuardedBy("this")
    private final WaitLine returning = new WaitLine();

    @GuardedBy("this")
    private final LateLine late = new LateLine(this);

    @GuardedBy("this")
    private long lastTicket;

    @GuardedBy("this")
    private long rejected;

    @GuardedBy("this")
    private int largest;

    /** The attempts that executors are about to start; see {@link PermitDemand}. */
    @GuardedBy("this")
    private int expected;

    @GuardedBy("this")
    private long expectedWeight;

    public PermitPool(int total) {
        this.total = total;
        this.largest = total;
        this.adaptive = null;
    }

    private PermitPool(AdaptiveLimit adaptive) {
        this.total = adaptive.permits();
        this.largest = adaptive.maxLimit();
        this.adaptive = adaptive;
    }

    /** Creates a pool that adapts its size between {@code minPermits} and {@code maxPermits}. */
    public static PermitPool adaptive(int minPermits, int maxPermits) {
        return new PermitPool(new AdaptiveLimit(minPermits, maxPermits));
    }

    /** Returns the pool's ID. IDs increase in creation order. */
    public long id() {
        return id;
    }

    /**
     * Records that this pool is used in the combination of pools with the given hash. Returns whether that is the pool's only combination
     * so far.
     */
    boolean recordCombination(long hash) {
        if (combination != hash && combination != SEVERAL_COMBINATIONS) {
            combination = combination == 0 ? hash : SEVERAL_COMBINATIONS;
        }
        return combination == hash;
    }

    OverloadControl overload() {
        return overload;
    }

    public boolean isAdaptive() {
        return adaptive != null;
    }

    /** Returns whether an adaptive pool's attempts usually take much less than {@code nanos}. */
    synchronized boolean isSlow(long nanos) {
        return adaptive != null && adaptive.isSlow(nanos);
    }

    /** Returns the largest size that the pool has had or, for an adaptive pool, its maximum size. */
    public synchronized int largest() {
        return largest;
    }

    boolean isQueued() {
        return state.get() >= QUEUED;
    }

    public int total() {
        return total;
    }

    public int held() {
        return held(state.get());
    }

    private static int held(long state) {
        return (int) state;
    }

    public int free() {
        return (int) Math.max(0, total - taken());
    }

    public int inUse() {
        return Math.max(held(), total - free());
    }

    private long taken() {
        return held() + reserved.get();
    }

    public synchronized int waiting() {
        return waiting.size();
    }

    public synchronized long skipped() {
        return waiting.skipped();
    }

    public synchronized long rejected() {
        return rejected;
    }

    /** Resizes the pool, and serves any waiting requests that now fit. Does not block. */
    public synchronized void resize(int permits) {
        total = permits;
        largest = Math.max(largest, permits);
        lanes.onResized();
        serve();
    }

    synchronized void countRejection() {
        rejected++;
    }

    synchronized int expected() {
        return expected;
    }

    synchronized void addExpected(int attempts, long weight) {
        expected += attempts;
        expectedWeight += weight;
    }

    /**
     * Predicts the queue length after the expected attempts, plus {@code attempts} more, have arrived. Returns 0 if none of those attempts
     * would wait.
     */
    synchronized long predictWaiting(int attempts, long weight, List<Object> laneKeys) {
        long arriving = expected + (long) attempts;
        if (next() != null) {
            return waiting() + arriving;
        }
        long used = unavailableTo(laneKeys);
        long served = arriving == 0 ? 0 : Math.clamp(arriving * (total - used) / (expectedWeight + weight), used == 0 ? 1 : 0, arriving);
        return served == arriving ? 0 : waiting() + arriving - served;
    }

    @Override
    boolean tryTake(int weight, List<Object> laneKeys) {
        return tryAdd(weight, QUEUED) || (hasRoomFor(held(), weight) && tryBypassQueue(weight, laneKeys));
    }

    private boolean tryAdd(int weight, long stateLimit) {
        for (long now = state.get(); now < stateLimit && hasRoomFor(held(now), weight); now = state.get()) {
            if (state.compareAndSet(now, now + weight)) {
                return true;
            }
        }
        return false;
    }

    /** Tries to bypass the queue by taking permits that no waiting attempt can use. */
    private synchronized boolean tryBypassQueue(int weight, List<Object> laneKeys) {
        return next() == null && hasRoomFor(unavailableTo(laneKeys), weight) && tryAdd(weight, Long.MAX_VALUE);
    }

    @GuardedBy("this")
    private long unavailableTo(List<Object> laneKeys) {
        // Use the maximum rather than the sum, because reserved permits may also be counted in these lanes.
        return held() + Math.max(reserved.get(), lanes.unavailableTo(laneKeys));
    }

    /**
     * Tries to take back yielded permits, of which {@code own} are reserved for the caller. Does not update the yielded and reserved
     * counts.
     */
    synchronized boolean tryTakeBack(int weight, int own) {
        return (own > 0 || returning.first() == null) && hasRoomFor(taken() - own, weight) && tryAdd(weight, Long.MAX_VALUE);
    }

    @Override
    synchronized boolean tryEnqueue(QueueEntry entry, int maxWaiting) {
        if (waiting() < maxWaiting) {
            enqueue(entry);
        } else if (entry.returning ? tryTakeBack((int) entry.cost, 0) : tryBypassQueue((int) entry.cost, entry.laneKeys)) {
            entry.granted = true; // permits were released meanwhile
            entry.waiter.signal();
        } else {
            rejected++;
            QueueEntry victim = victimFor(entry, maxWaiting);
            if (victim == null) {
                return false;
            }
            remove(victim);
            victim.displaced = true;
            victim.waiter.signal();
            enqueue(entry);
        }
        return true;
    }

    /**
     * Returns a waiter that can be rejected instead of {@code entry} without wasting completed work, or null if there is none. A call that
     * fills much of the queue by itself never displaces a waiter, because that call would probably be rejected anyway.
     */
    @GuardedBy("this")
    private @Nullable QueueEntry victimFor(QueueEntry entry, int maxWaiting) {
        overload.onQueueFull(entry);
        if (waiting() != maxWaiting || !(entry.returning || overload.continuesCall(entry, maxWaiting / 4))) {
            return null;
        }
        return lanes.last(
                other -> other.displaceable && !other.selected && (other.hasDeadline() ? !overload.hasStarted(other) : entry.returning));
    }

    @GuardedBy("this")
    private void enqueue(QueueEntry entry) {
        waiting.add(entry, ++lastTicket);
        if (entry.returning) {
            returning.place(entry);
        } else if (entry.isLate) {
            late.add(entry);
        }
        setQueued(QUEUED);
        serve(); // permits may have been released meanwhile
    }

    /** Returns whether any of these lanes is in use. */
    synchronized boolean hasLane(List<Object> laneKeys) {
        return lanes.unavailableTo(laneKeys) > 0;
    }

    /**
     * Moves an attempt's {@code weight} yielded permits from one set of lanes to another, and releases the {@code held} permits that the
     * attempt still holds. Used while the attempt waits for another limit.
     */
    synchronized void yieldPermits(int weight, List<Object> from, List<Object> to, int held) {
        lanes.moveYielded(weight, from, to);
        setQueued(QUEUED);
        state.getAndAdd(-held);
        serve();
    }

    /** Adjusts the number of reserved permits. After a decrease, the caller must {@link #serve} the queue. */
    void addReserved(int change) {
        reserved.addAndGet(change);
    }

    /** Records that a late command has started or, if {@code permits} is negative, finished. */
    synchronized void addHeldByLate(int permits) {
        late.addHeld(permits);
    }

    synchronized void extendLease(List<Object> limits, long now, long nanos) {
        lanes.extendLease(limits, now, nanos);
    }

    @Override
    void release(int weight, long latency) {
        for (long now = state.get(); adaptive == null && now < QUEUED; now = state.get()) {
            if (state.compareAndSet(now, now - weight)) {
                return;
            }
        }
        releaseInOrder(weight, latency);
    }

    private synchronized void releaseInOrder(int weight, long latency) {
        if (adaptive != null && latency != AdaptiveLimit.CANCELLED) {
            adaptive.record(latency, weight, held(), next() == null ? 0 : waiting());
            total = adaptive.permits();
        }
        state.getAndAdd(-weight);
        serve();
    }

    @Override
    synchronized void abandon(QueueEntry entry) {
        remove(entry);
        if (entry.granted) {
            state.getAndAdd(-entry.cost);
        }
        serve(); // the entry may have been blocking later waiters
    }

    synchronized void serve() {
        for (QueueEntry next; hasRoomFor(taken(), 1) && (next = next()) != null; ) {
            boolean selected = next.returning || next.isLate || waiting.trySelect(next);
            lanes.onMoved(next);
            if (!selected) {
                continue;
            }
            if (!hasRoomFor(taken(), next.cost)) {
                break;
            }
            state.getAndAdd(next.cost);
            remove(next);
            late.onGranted(next);
            next.granted = true;
            next.listener.run();
            next.waiter.signal();
        }
        if (waiting() == 0 && lanes.isEmpty()) {
            setQueued(0);
        }
    }

    @GuardedBy("this")
    private void remove(QueueEntry entry) {
        waiting.remove(entry);
        lanes.onMoved(entry);
    }

    @GuardedBy("this")
    private @Nullable QueueEntry next() {
        return returning.first() == null ? late.firstOr(lanes.first(total, held(), reserved.get())) : returning.first();
    }

    @GuardedBy("this") // only the lock's holder changes this bit
    private void setQueued(long bit) {
        state.getAndAdd(bit - (state.get() & QUEUED));
    }

    private boolean hasRoomFor(long held, long weight) {
        return held == 0 || weight <= total - held;
    }
}
