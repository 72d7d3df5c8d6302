package dev.braid.internal.limit;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * A weighted semaphore. Requests are served in {@link WaitQueue} order: one that needs more permits than are free blocks all later ones,
 * so that it is not starved. As in Go's <a href="https://pkg.go.dev/golang.org/x/sync/semaphore">semaphore</a>.
 *
 * <p>As long as nobody waits, permits are taken and released by a CAS. A thread that has to wait closes this way ({@link #QUEUED}) until the
 * queue is empty again; all others then use the lock, which keeps the order.
 *
 * <p>Its size may change. One that has become smaller takes no permits away, so more may be held than there are. A request that is larger
 * than the whole pool has become is served when nothing else is held; otherwise it would wait for ever, and all later ones with it.
 */
public final class PermitPool extends PermitSource {

    /** Set in {@link #state} while requests wait. */
    private static final long QUEUED = 1L << 62;

    private static final AtomicLong IDS = new AtomicLong();
    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(PermitPool.class, "state", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final long id = IDS.incrementAndGet();
    private final OverloadControl overload = new OverloadControl();

    /** Finds the size; null if users set it. Guarded by this. */
    private final @Nullable AdaptiveLimit adaptive;

    /** How many permits are held, and whether requests wait. Changed by any thread, by CAS; while requests wait, only under the lock. */
    private volatile long state;

    /** The size; written under the lock. A thread that has read an earlier one takes permits as if it had come before the change. */
    private volatile int total;

    @GuardedBy("this")
    private final WaitQueue waiting = new WaitQueue(overload);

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
        this.largest = adaptive.most();
        this.adaptive = adaptive;
    }

    /** Creates a pool that finds its own size, within {@code least} and {@code most}. */
    public static PermitPool adaptive(int least, int most) {
        return new PermitPool(new AdaptiveLimit(least, most));
    }

    /** Returns the position in creation order. Attempts that need several pools take them in this order, so they cannot deadlock. */
    public long id() {
        return id;
    }

    OverloadControl overload() {
        return overload;
    }

    public boolean isAdaptive() {
        return adaptive != null;
    }

    /** Returns the largest size that the pool has had, or that an adaptive one may find. */
    public synchronized int largest() {
        return largest;
    }

    public int total() {
        return total;
    }

    public int held() {
        return held(state);
    }

    private static int held(long state) {
        return (int) state;
    }

    public int free() {
        return Math.max(0, total - held());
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

    /** Changes the size of the pool, and serves the requests for which there is room then. Does not block. */
    public synchronized void resize(int permits) {
        total = permits;
        largest = Math.max(largest, permits);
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

    /** Returns how many attempts would be waiting once the expected ones and these further ones have arrived. */
    synchronized long predictWaiting(int attempts, long weight) {
        long arriving = expected + (long) attempts;
        long served = 0;
        if (waiting.isEmpty() && arriving > 0) {
            int held = held();
            served = Math.clamp(arriving * (total - held) / (expectedWeight + weight), held == 0 ? 1 : 0, arriving);
        }
        return waiting.size() + arriving - served;
    }

    @Override
    boolean tryTake(int weight) {
        while (true) {
            long now = state;
            if (now >= QUEUED || !hasRoomFor(held(now), weight)) {
                return false;
            }
            if (STATE.compareAndSet(this, now, now + weight)) {
                return true;
            }
        }
    }

    @Override
    synchronized boolean tryEnqueue(QueueEntry entry, int maxWaiting) {
        if (waiting.isEmpty() || waiting.size() < maxWaiting) {
            waiting.add(entry, ++lastTicket);
            STATE.getAndBitwiseOr(this, QUEUED);
            serve(); // permits may have been released meanwhile
            if (entry.granted || maxWaiting > 0) {
                return true;
            }
            abandon(entry);
        }
        rejected++;
        return false;
    }

    @Override
    void release(int weight, long latency) {
        for (long now = state; adaptive == null && now < QUEUED; now = state) {
            if (STATE.compareAndSet(this, now, now - weight)) {
                return;
            }
        }
        releaseInOrder(weight, latency);
    }

    private synchronized void releaseInOrder(int weight, long latency) {
        if (adaptive != null && latency != AdaptiveLimit.CANCELLED) {
            adaptive.record(latency, weight, held(), waiting.size());
            total = adaptive.permits();
        }
        STATE.getAndAdd(this, (long) -weight);
        serve();
    }

    @Override
    synchronized void abandon(QueueEntry entry) {
        waiting.remove(entry);
        if (entry.granted) {
            STATE.getAndAdd(this, -entry.cost);
        }
        serve(); // it may have blocked later waiters
    }

    @GuardedBy("this")
    private void serve() {
        while (!waiting.isEmpty() && hasRoomFor(held(), 1)) {
            QueueEntry next = waiting.select();
            if (!hasRoomFor(held(), next.cost)) {
                break;
            }
            STATE.getAndAdd(this, next.cost);
            waiting.remove(next);
            next.granted = true;
            next.waiter.signal();
        }
        if (waiting.isEmpty()) {
            STATE.getAndBitwiseAnd(this, ~QUEUED);
        }
    }

    private boolean hasRoomFor(int held, long weight) {
        return held == 0 || weight <= total - held;
    }
}
