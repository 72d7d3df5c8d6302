package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A chain of stages that run in a single loop, on one thread at a time. Threads of other segments need to know three things about a
 * segment:
 *
 * <ul>
 * <li>what must be done before its thread waits, such as flushing an output ({@link #onBeforeWaiting});
 * <li>what it waits for, so that the {@link DeadlockDetector} finds segments that wait for one another;
 * <li>when it has stopped pulling for good, so that no writer blocks on a lane that nobody reads ({@link #onEnd}).
 * </ul>
 */
public final class Segment {

    // A segment is in one of these states, as the deadlock detector sees it:
    //   not started  waits for `starter`, whose thread starts the threads of this segment with its first request;
    //   running      may make progress at any time;
    //   waiting      its thread has registered a Wait: await() at a gate, or enterWait() elsewhere;
    //   idle         no thread is running the segment right now; `idleWait` describes what must happen before a thread resumes it;
    //   ended        no thread will run the segment again.

    /** The timestamp of an event that has not happened yet. */
    private static final long NOT_YET = Long.MIN_VALUE;

    private final DeadlockDetector deadlocks;

    /** The number of thread boundaries between this segment and the sink. */
    final int depth;

    /** Null unless the run's sink is {@code forEachOnCaller}. Written before any stage is opened. */
    @Nullable CallerFeeds feeds;

    /** See {@link #onStateMayChange}. Used by the thread that runs the segment. */
    private boolean stateMayHaveChanged;

    /** The segment that reads this one, if the caller of {@code forEachOnCaller} opened it. Otherwise, groups would retain one another. */
    private final @Nullable Segment reader;

    /** Like {@link #reader}, for the segments that read the branches of this one. Used by the caller only. */
    private final List<Segment> branchReaders = new ArrayList<>(0);

    private final List<Runnable> beforeWaiting = new CopyOnWriteArrayList<>();

    /**
     * The segment whose thread is pulling from this segment, or did so most recently. This field is set only if this segment is an input
     * shared by several branches. The field is null if this segment has its own threads. Written by the pulling thread, and read by the
     * deadlock detector and by {@link #beforeWaiting()}.
     */
    private volatile @Nullable Segment puller;

    /** The shared input that this segment's thread pulled most recently; written by that thread, read by Backpressure. */
    private volatile @Nullable Segment sharedInput;

    /**
     * The condition that must be met before a thread resumes this idle segment, or null if the segment is never idle. Written before the
     * segment starts.
     */
    private volatile @Nullable Wait idleWait;

    /** The gate at which the segment's thread is waiting. Written by that thread, and read by the deadlock detector to wake the thread. */
    private volatile @Nullable Gate waitingAt;

    // The most recent wait of any kind, the most recent wait on a full lane, and the times at which they finished. Written by the segment's
    // thread and read by Backpressure.
    private volatile @Nullable Wait lastWait;
    private volatile long lastWaitEndedAt = NOT_YET;
    private volatile @Nullable Wait lastWaitForRoom;
    private volatile long roomFoundAt = NOT_YET;

    /**
     * The error message for a detected deadlock. The deadlock detector writes the message and wakes the waiting thread. That thread clears
     * the field and throws an exception with this message.
     */
    private volatile @Nullable String deadlock;

    /**
     * Tells the deadlock detector which segment has to start this one. The starting thread clears this field to drop the reference to that
     * segment. Otherwise, each group of {@code groupByEvicting} would retain all those that it replaced.
     */
    private volatile @Nullable Wait startWait;

    /** The actions to run when the segment ends. The thread that removes an action runs it, so each runs once. */
    private final Set<Runnable> onEnd = ConcurrentHashMap.newKeySet();

    /**
     * True once no thread will run this segment again. Written before the end actions run, so that an action registered concurrently with
     * {@link #onEnd} is not missed.
     */
    private volatile boolean ended;

    /** Whether an action registered with {@link #onBeforeWaiting} has thrown; used only by the segment's thread. */
    private boolean hasSinkFailed;

    /** Whether the segment's thread is reading from a source that may block; written by that thread, and read racily by a drain's timer. */
    private boolean isReading;

    /** Created on demand, if there are {@link #feeds}. */
    private @Nullable SegmentSources sources;

    /** Creates a segment whose thread already exists. */
    Segment(DeadlockDetector deadlocks) {
        this.deadlocks = deadlocks;
        this.depth = 0;
        this.reader = null;
    }

    /** Creates a segment whose threads are started on demand by the thread of {@code starter}. */
    Segment(DeadlockDetector deadlocks, Segment starter) {
        this.deadlocks = deadlocks;
        this.depth = starter.depth + 1;
        this.feeds = starter.feeds;
        this.reader = isRunByCaller() ? starter : null;
        this.startWait = Wait.forElement(() -> startWait == null, List.of(starter));
    }

    public SegmentSources sources() {
        if (sources == null) {
            sources = new SegmentSources();
        }
        return sources;
    }

    /** Called around a function whose changes to thread-locals, such as selecting a tenant, apply to more than one element. */
    public void onStateMayChange() {
        stateMayHaveChanged = true;
    }

    /** Returns whether {@link #onStateMayChange} was called since the last call of this method. */
    boolean takeStateChange() {
        boolean changed = stateMayHaveChanged;
        if (changed) {
            stateMayHaveChanged = false;
        }
        return changed;
    }

    /** Called before the threads of this segment are started. */
    public void markStarted() {
        startWait = null;
    }

    /** Records that the thread of {@code other} is pulling from this segment. Null means that no other segment is pulling. */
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

    /** Sets the condition that must be met before a thread resumes this segment from the idle state. */
    public void setIdleWait(Wait wait) {
        idleWait = wait;
    }

    /** Called when this segment becomes idle. Schedules a deadlock check, because becoming idle may have created a cycle of waits. */
    public void onIdle() {
        deadlocks.scheduleCheck();
    }

    /** Returns whether the segment's thread is waiting at a gate, where {@link #fail} can wake the thread. */
    boolean isAtGate() {
        return waitingAt != null;
    }

    /** Wakes the segment's thread from its wait at a gate, and makes the thread throw an exception. */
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

    /**
     * Registers an action to run when the segment ends. If the segment has already ended, the action runs immediately. The action must not
     * block.
     */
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
     * Marks this segment as finished and runs its end actions. Called by any thread when the input is exhausted, after a failure, or when
     * no more elements are wanted. Retries on {@code OutOfMemoryError}, because the allocations are small and other threads would otherwise
     * wait forever.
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

    /**
     * Returns whether an action that the sink registered with {@link #onBeforeWaiting} has thrown. The exception propagates through the
     * stages, which must not handle it.
     */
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
                gate.awaitOrCancel(() -> feedUntil(ready) || deadlock != null);
            } finally {
                leaveWait();
                waitingAt = null;
            }
            String message = deadlock;
            if (message != null) {
                deadlock = null; // the thread may run this segment again for another element
                // This segment may have been waiting on the deadlock cycle without being part of it, so the cycle may still exist.
                deadlocks.scheduleCheck();
                throw new IllegalStateException(message);
            }
        }
    }

    /**
     * Lets the caller of {@code forEachOnCaller} read the input that other segments need, until {@code ready} is true. Does nothing on
     * other threads. Must be called before each time that the segment's thread parks to wait for another segment.
     */
    public void feed(BooleanSupplier ready) {
        if (feeds != null && feeds.isCurrentThread()) {
            feeds.serveUntil(ready);
        }
    }

    /** Returns whether the current thread is the caller of {@code forEachOnCaller}. */
    private boolean isRunByCaller() {
        return feeds != null && feeds.isCurrentThread();
    }

    /** Returns whether this segment's elements flow into {@code other}, or it is that segment. Only for the segments of caller feeds. */
    boolean flowsInto(Segment other) {
        Set<Segment> seen = new HashSet<>();
        Deque<Segment> unchecked = new ArrayDeque<>(List.of(this));
        while (!unchecked.isEmpty()) {
            for (Segment next = unchecked.poll(); next != null && seen.add(next); next = next.reader) {
                unchecked.addAll(next.branchReaders);
            }
        }
        return seen.contains(other);
    }

    /** Records that {@code other} reads a branch of this segment's elements. Called by the thread that opens the branch. */
    public void addBranchReader(Segment other) {
        if (isRunByCaller()) {
            branchReaders.add(other);
        }
    }

    /** Calls {@link #feed}, and returns the value of {@code ready}. */
    public boolean feedUntil(BooleanSupplier ready) {
        feed(ready);
        return ready.getAsBoolean();
    }

    /** Registers a wait that is not at a gate. The deadlock detector sees such a wait but cannot abort it. */
    public void enterWait(Wait wait) {
        recordWait(wait);
        deadlocks.enter(this, wait);
    }

    /** Unregisters the wait registered with {@link #enterWait}. */
    public void leaveWait() {
        recordEndOfWait();
        deadlocks.leave(this);
    }

    public void onReadStarted() {
        isReading = true;
    }

    public void onReadFinished() {
        isReading = false;
    }

    /** Returns whether this segment is known to be waiting only for the reads of sources, so that no stage is working on an element. */
    boolean waitsForSources() {
        Set<Segment> seen = new HashSet<>(List.of(this));
        Deque<Segment> unchecked = new ArrayDeque<>(seen);
        for (Segment next = unchecked.poll(); next != null; next = unchecked.poll()) {
            Wait wait = next.lastWaitEndedAt == NOT_YET ? next.lastWait : null;
            if (wait != null && wait.fullLane() == null && !wait.canProceed().getAsBoolean()) {
                wait.blockedBy().get().stream().filter(seen::add).forEach(unchecked::add);
            } else if (!next.isReading) {
                return false;
            }
        }
        return true;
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

    /** Returns the current wait, or the previous wait if it finished within the last {@code limit} nanoseconds. Otherwise returns null. */
    @Nullable Wait recentWait(long now, long limit) {
        long endedAt = lastWaitEndedAt;
        return endedAt == NOT_YET || now - endedAt < limit ? lastWait : null;
    }

    /**
     * Returns the time since this segment was last blocked on a full lane, or 0 if it is still blocked. Returns {@link Long#MAX_VALUE} if
     * it has never been blocked on a full lane, or if the lane's reader is in {@code except}.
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
