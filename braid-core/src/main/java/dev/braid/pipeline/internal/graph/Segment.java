package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The stages that one thread at a time pulls in a single loop. Threads of other segments need to know three things about it:
 *
 * <ul>
 * <li>what must be done before its thread waits, such as flushing an output ({@link #onBeforeWaiting});
 * <li>what it waits for, so that the {@link DeadlockDetector} finds segments that wait for one another;
 * <li>when no thread will pull here anymore, so that no writer waits for room in a lane that nobody reads ({@link #onEnd}).
 * </ul>
 */
public final class Segment {

    // A segment is in one of these states, as the deadlock detector sees it:
    //   not started  waits for `starter`, whose thread starts the threads of this segment with its first request;
    //   running      may do something at any time;
    //   waiting      its thread has registered a Wait: await() at a gate, or enterWait() elsewhere;
    //   idle         no thread pulls here for the moment; `idleWait` is the wait until the next one comes;
    //   ended        no thread will pull here anymore.

    /** The timestamp of an event that has not happened yet. */
    private static final long NOT_YET = Long.MIN_VALUE;

    private final DeadlockDetector deadlocks;
    private final List<Runnable> beforeWaiting = new CopyOnWriteArrayList<>();

    /**
     * The segment whose thread pulls here, or did so last. Set only for an input that branches share and pull in turn; null for a segment
     * with threads of its own. Written by the pulling thread, read by the deadlock detector and before waits.
     */
    private volatile @Nullable Segment puller;

    /** The shared input that this segment's thread pulled most recently; written by that thread, read by Backpressure. */
    private volatile @Nullable Segment sharedInput;

    /** The wait of an idle segment for the next thread; null if the segment is never idle. Written before any thread pulls here. */
    private volatile @Nullable Wait idleWait;

    /** The gate at which the segment's thread waits; written by that thread, read by the deadlock detector, which may wake it there. */
    private volatile @Nullable Gate waitingAt;

    // Written by the segment's thread and read by Backpressure: the latest wait and the latest wait for room, and when each ended.
    private volatile @Nullable Wait lastWait;
    private volatile long lastWaitEndedAt = NOT_YET;
    private volatile @Nullable Wait lastWaitForRoom;
    private volatile long roomFoundAt = NOT_YET;

    /** The message of a deadlock. Written by the deadlock detector before it wakes the waiting thread, which throws it and resets this. */
    private volatile @Nullable String deadlock;

    /**
     * The wait of a segment that has not started. Cleared by the thread that starts it, because it refers to the starter: each group of a
     * {@code groupBy} would otherwise keep all the groups that it replaced reachable. Read by the deadlock detector.
     */
    private volatile @Nullable Wait startWait;

    /** The actions to run when the segment ends. The thread that removes an action runs it, so each runs once. */
    private final Set<Runnable> onEnd = ConcurrentHashMap.newKeySet();

    /** True once no thread will pull here again. Written before the end actions run, so that {@link #onEnd} misses none. */
    private volatile boolean ended;

    /** Whether an action of {@link #onBeforeWaiting} has thrown; used only by the segment's thread. */
    private boolean hasSinkFailed;

    /** Creates a segment whose thread already exists. */
    Segment(DeadlockDetector deadlocks) {
        this.deadlocks = deadlocks;
    }

    /** Creates a segment whose threads are started on demand by the thread of {@code starter}. */
    Segment(DeadlockDetector deadlocks, Segment starter) {
        this.deadlocks = deadlocks;
        this.startWait = Wait.forElement(() -> startWait == null, List.of(starter));
    }

    /** Called before the threads of this segment are started. */
    public void markStarted() {
        startWait = null;
    }

    /** Records that the thread of another segment pulls here; null for none. */
    public void setPuller(@Nullable Segment other) {
        startWait = null;
        puller = other;
        if (other != null) {
            other.sharedInput = this;
        }
    }

    @Nullable Segment sharedInput() {
        return sharedInput;
    }

    public @Nullable Segment puller() {
        return puller;
    }

    /** Sets the idle condition: no thread pulls here until {@code wait} is over. */
    public void setIdleWait(Wait wait) {
        idleWait = wait;
    }

    /** Called when no thread pulls here for the moment, which may have closed a cycle of waits. */
    public void onIdle() {
        deadlocks.scheduleCheck();
    }

    /** Returns whether the segment's thread is waiting at a gate, where {@link #fail} can wake it. */
    boolean isAtGate() {
        return waitingAt != null;
    }

    /** Makes the thread that is waiting at a gate throw an exception. */
    void fail(String message) {
        deadlock = message;
        Gate gate = waitingAt;
        if (gate != null) {
            gate.wake();
        }
    }

    /** Returns the wait that must complete before a thread pulls from this idle or unstarted segment, or null if unknown. */
    @Nullable Wait idleWait() {
        Wait start = startWait;
        return start == null ? idleWait : start;
    }

    /** Registers an action to run when the segment ends, or runs it immediately if it already has. The action must not block. */
    public void onEnd(Runnable action) {
        onEnd.add(action);
        if (ended && onEnd.remove(action)) {
            action.run();
        }
    }

    /** Unregisters an action registered with {@link #onEnd}. */
    void removeOnEnd(Runnable action) {
        onEnd.remove(action);
    }

    /**
     * Called by any thread when no thread will pull here anymore: at the end of the input, after a failure, or because no more elements are
     * wanted. Retries its small allocations on {@code OutOfMemoryError}, because other threads would otherwise wait forever.
     */
    public void end() {
        ended = true;
        while (!tryRunOnEnd()) {
            Thread.yield();
        }
    }

    private boolean tryRunOnEnd() {
        try {
            runOnEnd();
            return true;
        } catch (OutOfMemoryError full) {
            return false;
        }
    }

    private void runOnEnd() {
        for (Runnable action : List.copyOf(onEnd)) {
            if (onEnd.remove(action)) {
                action.run();
            }
        }
    }

    /** Called by the segment's thread before it waits for another thread, for something outside the pipeline, or for a delay to elapse. */
    public void beforeWaiting() {
        for (Runnable action : beforeWaiting) {
            try {
                action.run();
            } catch (Throwable thrown) {
                hasSinkFailed = true;
                throw thrown;
            }
        }
        Segment other = puller;
        if (other != null) {
            other.beforeWaiting();
        }
    }

    /** Returns whether the sink's action has failed before a wait. Its exception passes through the stages, and none may handle it. */
    public boolean hasSinkFailed() {
        return hasSinkFailed;
    }

    /** Registers a sink's action, to be run before each wait. */
    public void onBeforeWaiting(Runnable action) {
        beforeWaiting.add(action);
    }

    /**
     * Waits at a gate until another segment makes {@code ready} true.
     *
     * @param wait describes this wait to the deadlock detector
     * @throws IllegalStateException if the wait is part of a deadlock
     */
    public void await(Gate gate, BooleanSupplier ready, Wait wait) throws InterruptedException {
        beforeWaiting();
        if (!gate.spin(ready)) {
            waitingAt = gate;
            enterWait(wait);
            try {
                gate.awaitOrCancel(() -> ready.getAsBoolean() || deadlock != null);
            } finally {
                leaveWait();
                waitingAt = null;
            }
            String message = deadlock;
            if (message != null) {
                deadlock = null; // its thread may pull here again, for another element
                deadlocks.scheduleCheck(); // this segment may only have waited behind the cycle, which then remains
                throw new IllegalStateException(message);
            }
        }
    }

    /** Registers a wait that is not at a gate. The deadlock detector sees it but cannot abort it. */
    public void enterWait(Wait wait) {
        recordWait(wait);
        deadlocks.enter(this, wait);
    }

    /** Unregisters the wait registered with {@link #enterWait}. */
    public void leaveWait() {
        recordEndOfWait();
        deadlocks.leave(this);
    }

    /** Records a wait for {@link Backpressure} only. */
    void recordWait(Wait wait) {
        lastWait = wait;
        lastWaitEndedAt = NOT_YET;
        if (wait.fullLane() != null) {
            roomFoundAt = NOT_YET;
            lastWaitForRoom = wait;
        }
    }

    void recordEndOfWait() {
        long now = CurrentContext.host().nanoTime();
        if (lastWait == lastWaitForRoom) {
            roomFoundAt = now;
        }
        lastWaitEndedAt = now;
    }

    /** Returns the current wait, or one that ended less than {@code limit} before {@code now}; null if there is none. */
    @Nullable Wait recentWait(long now, long limit) {
        long endedAt = lastWaitEndedAt;
        return endedAt == NOT_YET || now - endedAt < limit ? lastWait : null;
    }

    /**
     * Returns how long ago the segment last waited for room in a lane: 0 if it still does. Returns {@link Long#MAX_VALUE} if it never has,
     * or if one of {@code except} reads that lane.
     */
    long nanosSinceWaitForRoom(long now, Set<Segment> except) {
        Wait wait = lastWaitForRoom;
        if (wait == null || wait.blockedBy().get().stream().anyMatch(except::contains)) {
            return Long.MAX_VALUE;
        }
        long at = roomFoundAt;
        return at == NOT_YET ? 0 : Math.max(0, now - at);
    }
}
