package dev.braid.internal.crew;

import dev.braid.internal.host.InterruptHandler;
import dev.braid.internal.host.InterruptWatchdog;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The state that one thread of a {@link Crew} shares with other threads: which task the thread is running, and whether that task was
 * cancelled. {@link WorkerLoop} is the code that the thread runs.
 *
 * <p><b>Interrupts.</b> A cancellation must reach its task and no other, and must not outlast that task. So the canceller and the worker's
 * thread coordinate through CAS operations on {@link #state}, which holds the number of the task (its <em>epoch</em>) and a phase:
 *
 * <pre>
 *   IDLE → RUNNING                                          the thread, before it claims a task
 *   RUNNING → INTERRUPTING → INTERRUPTED                    the canceller; in between it records the time and interrupts the thread
 *   INTERRUPTED → INTERRUPTING → INTERRUPTED                the canceller again, when the task has swallowed the interrupt
 *   RUNNING | INTERRUPTED → SHIELDED | SHIELDED_CANCELLED   the thread, around a shielded block, and back
 *   SHIELDED → INTERRUPTING → SHIELDED_CANCELLED            the canceller: recorded now, delivered when the block ends
 *   RUNNING | INTERRUPTED → IDLE of the next epoch          the thread, when the task has ended; it then clears its interrupt flag
 *   RUNNING | INTERRUPTED → CHANGING → SHIELDED of the next epoch
 *                                                           the thread, between two attempts; it then clears its flag and ends the shield
 * </pre>
 *
 * <p>A thread that finds INTERRUPTING waits for INTERRUPTED, which takes as long as {@link Thread#interrupt()}. The epoch keeps a canceller
 * that targeted one task from hitting the next. One volatile flag is not enough: the interrupt could come after the thread has read the
 * flag. Each attempt of a task has an epoch of its own, because the canceller of an attempt that timed out may still be active when the
 * next attempt runs. The shield between two attempts keeps an interrupt for the new epoch from being cleared along with the interrupt for
 * the old epoch.
 *
 * <p><b>Batches.</b> A thread whose tasks are short claims several consecutive tasks at once. The number of <em>remaining</em> tasks is
 * part of the same state. So one CAS finishes a task and starts the next ({@link #advance()}), and fails if a canceller came first. Also,
 * any other thread can steal tasks from the end of the batch ({@link #stealFrom}), so no task waits behind a blocked task. The
 * {@link Claimer} decides how large a batch may be.
 */
public abstract class Worker {

    private static final long PHASE = 7;
    private static final long IDLE = 0;
    private static final long RUNNING = 1;
    private static final long INTERRUPTING = 2;
    private static final long INTERRUPTED = 3;
    private static final long SHIELDED = 4;
    private static final long SHIELDED_CANCELLED = 5;
    private static final long CHANGING = 6;
    private static final int REMAINING_SHIFT = 3;
    private static final int EPOCH_SHIFT = 14;
    private static final long ONE_REMAINING = 1L << REMAINING_SHIFT;
    private static final long ONE_EPOCH = 1L << EPOCH_SHIFT;
    private static final long REMAINING = ONE_EPOCH - ONE_REMAINING;

    /** The sentinel value of {@link #startClock} while the thread runs no task. */
    private static final long NO_TASK = Long.MIN_VALUE;

    private static final VarHandle STATE;
    private static final VarHandle START_CLOCK;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(Worker.class, "state", long.class);
            START_CLOCK = MethodHandles.lookup().findVarHandle(Worker.class, "startClock", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    /** Epoch, remaining tasks (11 bits) and phase (3 bits); updated by CAS as described above. */
    private volatile long state; // starts as IDLE; writing the default would cost a fence

    /** The worker's thread, which writes this field on arriving and on leaving. Cancellers read the field while the phase is not IDLE. */
    private volatile @Nullable Thread thread;

    /**
     * The handler that receives interrupts in place of the thread, or null. Written by the worker's thread, and read while the phase is
     * INTERRUPTING.
     */
    private volatile @Nullable InterruptHandler interruptHandler;

    /** When the current task was cancelled; written by its canceller while the phase is INTERRUPTING, read after that. */
    private long cancelledAt;

    /** Counts the repeated interrupts of all this worker's tasks. Written while the phase is INTERRUPTING, and read after that. */
    private int repeats;

    /** The enforcer's record of the last cancelled task; written by the enforcer. */
    volatile @Nullable CancelledTask cancelledTask;

    /**
     * A task's index minus its epoch. The worker's thread writes this field before publishing a batch in {@link #state}. Stealing threads
     * read the field after reading the state.
     */
    private long indexOffset;

    /** The number of tasks in this worker's batch that the crew counts as reserved. Written and read like {@link #indexOffset}. */
    private int reserved;

    /** The claimed task, if it was assigned individually; written by the worker's thread, read by reports. */
    private @Nullable Object task;

    /** Where to look up the tasks of the batch; null if {@link #task} was assigned. Written and read like {@link #indexOffset}. */
    private @Nullable IndexedTasks batch;

    /** Whether the batch is suspended, in which case {@link #advance()} returns false. Used by the worker's thread only. */
    private boolean batchSuspended;

    /** Whether the task had consumed its interrupt when it entered its current shield; used by the worker's thread only. */
    private boolean interruptTaken;

    /** Whether the task had been cancelled when it entered its current shield; used by the worker's thread only. */
    private boolean isShieldLate;

    /** Whether a task was cancelled outside a shield since {@link #loop} was set; used by the worker's thread only. */
    private boolean wasInterrupted;

    /** The loop that the worker's thread runs, or null if the worker has no thread; used by that thread only. */
    protected @Nullable WorkerLoop loop;

    /** The next worker in the crew's roster; written before this worker is added to the roster. */
    @Nullable Worker nextInRoster;

    /** Counts the reserved tasks of the crew; written before this worker is published. */
    @Nullable Claimer claimer;

    /**
     * The last clock reading before the current task, or {@link #NO_TASK} while the thread is claiming. The thread writes {@code NO_TASK}
     * before the state leaves IDLE for a claim, and writes a clock reading only after it has written {@link #indexOffset}. Code that reads
     * this field after the state therefore never mistakes one task for another.
     */
    private long startClock = NO_TASK;

    /** Returns the next worker in the crew's roster, or null. */
    public final @Nullable Worker next() {
        return nextInRoster;
    }

    final Claimer claimer() {
        return Objects.requireNonNull(claimer);
    }

    // The current task

    /** Assigns a claimed task to this worker; called by sources. */
    public final void assign(long index, Object task) {
        indexOffset = index - epochNumber(state);
        reserved = 0;
        this.batch = null;
        this.task = task;
    }

    /** Assigns {@code count} consecutive claimed tasks from {@code tasks}, starting at index {@code first}. Called by sources. */
    final void assign(long first, int count, IndexedTasks tasks) {
        if (batch != tasks) { // an unconditional write would cost a GC barrier on each claim
            batch = tasks;
        }
        assign(first, count);
    }

    /** Assigns {@code count} consecutive claimed indices, starting at {@code first}. */
    final void assign(long first, int count) {
        indexOffset = first - epochNumber(state);
        reserved = count - 1;
        if (count > 1) {
            publishRemaining(count - 1);
        }
    }

    /** Returns the current task. Called by the worker's own thread. */
    public final Object task() {
        return Objects.requireNonNull(task(index()));
    }

    /**
     * Returns the claimed task with this index. May be called by any thread, but once that task has finished, the result may be a different
     * task or null.
     */
    public final @Nullable Object task(long index) {
        IndexedTasks tasks = batch;
        return tasks == null ? task : tasks.get(index);
    }

    /** Drops the reference to a finished task, because the task may be large. Called by the worker's own thread. */
    public final void forgetTask(long index) {
        IndexedTasks tasks = batch;
        if (tasks == null) {
            task = null;
        } else {
            tasks.forget(index);
        }
    }

    private void publishRemaining(int tasks) {
        for (long spin = 0; ; ) {
            long now = state;
            if ((now & PHASE) == INTERRUPTING) {
                spin = Spinner.backOff(spin); // the canceller is about to overwrite the state
            } else if (STATE.compareAndSet(this, now, now + tasks * ONE_REMAINING)) {
                return;
            }
        }
    }

    /** Returns how many tasks the last claim assigned. */
    final int claimed() {
        return reserved + 1;
    }

    /** Returns the index of the current task. If that task has finished, returns the index of the next task in the batch. */
    public final long index() {
        return indexOffset + epochNumber(state);
    }

    /** Returns whether the calling thread is this worker's. */
    public final boolean isCurrentThread() {
        return thread == Thread.currentThread();
    }

    // Methods called by the worker's thread

    final void attach(Thread thread) {
        this.thread = thread;
    }

    final void setLoop(WorkerLoop loop) {
        this.loop = loop;
    }

    public final WorkerLoop loop() {
        return Objects.requireNonNull(loop);
    }

    /** Returns the next element of the crew's input, which is read on one of the {@link ReaderThreads}. Called by sources. */
    final @Nullable Object read(Supplier<?> input) {
        return loop == null ? input.get() : loop.read(input);
    }

    final boolean wasInterrupted() {
        return wasInterrupted;
    }

    void detach() {
        if (isBusy()) {
            end(); // an exception prevented the task from being marked as finished
        }
        clearStartClock();
        wasInterrupted = false;
        loop = null;
        thread = null;
    }

    /** Enters RUNNING before a claim. This method needs no fence, because each claim includes a fence (see {@link Source}). */
    final void begin() {
        STATE.setRelease(this, state + (RUNNING - IDLE));
    }

    /** Records the last clock reading before a task starts. */
    final void setStartClock(long nanos) {
        START_CLOCK.setRelease(this, nanos);
    }

    /** Records that no task is running, because the thread is now claiming or idle. */
    final void clearStartClock() {
        START_CLOCK.setRelease(this, NO_TASK);
    }

    /**
     * Suspends the batch after the current task, until {@link #beginNextOfBatch()} is called, so that the batch can move to another thread.
     */
    final void suspendBatch() {
        batchSuspended = true;
    }

    /** Starts the next task of the batch; returns false if none remains. */
    final boolean beginNextOfBatch() {
        batchSuspended = false;
        while (true) {
            long now = state;
            if ((now & REMAINING) == 0) {
                return false;
            }
            if (STATE.compareAndSet(this, now, now + (RUNNING - IDLE) - ONE_REMAINING)) {
                releaseIfLast(now);
                return true;
            }
        }
    }

    /**
     * Finishes the current task and starts the next task of the batch, in one step.
     *
     * @return false if no task remains, the current task was cancelled, or the batch is suspended; the state is then unchanged
     */
    public final boolean advance() {
        long now = state;
        if ((now & REMAINING) == 0
                || batchSuspended
                || (now & PHASE) != RUNNING
                || !STATE.compareAndSet(this, now, now + ONE_EPOCH - ONE_REMAINING)) {
            return false;
        }
        // Clear any interrupt that the finished task left behind. If the interrupt came from a cancellation, the next task detects that
        // cancellation anyway.
        Thread.interrupted();
        releaseIfLast(now);
        return true;
    }

    /**
     * Finishes the current task. After this, no interrupt from Braid arrives, and the thread's interrupt flag is clear.
     *
     * @return whether the task was cancelled while it ran
     */
    public final boolean end() {
        for (long spin = 0; ; ) {
            long now = state;
            if ((now & PHASE) == INTERRUPTING) {
                spin = Spinner.backOff(spin);
            } else if (STATE.compareAndSet(this, now, now - (now & PHASE) + IDLE + ONE_EPOCH)) {
                // The CAS advanced the epoch, and with it the task index.
                Thread.interrupted(); // an interrupt from Braid, or one left by the task, must not reach the next task
                wasInterrupted |= (now & PHASE) == INTERRUPTED;
                return (now & PHASE) != RUNNING;
            }
        }
    }

    /**
     * Finishes the current attempt and starts the next. An interrupt aimed at the previous attempt cannot reach the new attempt. Called by
     * the worker's own thread, outside any shield. A concurrent cancellation of the run may target the old epoch and miss the task, so the
     * caller must check for cancellation afterward.
     */
    public final void beginNextAttempt(boolean interrupt) {
        long known = startClock;
        clearStartClock(); // keeps snapshot() from relying on the index offset while it changes
        long last;
        for (long spin = 0; ; ) {
            last = state;
            if ((last & PHASE) != INTERRUPTING && STATE.compareAndSet(this, last, last - (last & PHASE) + CHANGING)) {
                break;
            }
            spin = Spinner.backOff(spin);
        }
        if ((last & PHASE) == INTERRUPTED) {
            wasInterrupted = true;
            suspendBatch();
        }
        indexOffset--; // keeps the index unchanged in the new epoch; other threads wait while the phase is CHANGING
        state = last - (last & PHASE) + SHIELDED + ONE_EPOCH;
        setStartClock(known);
        Thread.interrupted();
        unshield(interrupt);
    }

    /**
     * Steals half of the remaining tasks of {@code victim}, rounded up, and starts the first stolen task. Returns false if there is no task
     * to steal.
     */
    final boolean stealFrom(Worker victim) {
        return stealFrom(victim, 2);
    }

    /** Steals all remaining tasks of the blocked {@code victim} and starts the first of them; returns false if none remains. */
    final boolean takeOver(Worker victim) {
        return stealFrom(victim, 1);
    }

    private boolean stealFrom(Worker victim, int divisor) {
        for (long spin = 0; ; ) {
            long theirs = victim.state;
            int remaining = remaining(theirs);
            if (remaining == 0) {
                return false;
            }
            if ((theirs & PHASE) == INTERRUPTING) {
                return false; // the canceller is about to overwrite the state, and a cancelled batch is not worth stealing
            }
            if ((theirs & PHASE) == CHANGING) {
                spin = Spinner.backOff(spin);
                continue;
            }
            int stolen = Math.ceilDiv(remaining, divisor);
            long first = victim.firstRemaining(theirs) + remaining - stolen;
            int theirsReserved = victim.reserved;
            IndexedTasks theirTasks = victim.batch;
            claimer().reserve(stolen - 1); // reserve first, so that the remaining tasks are never unreserved
            if (STATE.compareAndSet(victim, theirs, theirs - stolen * ONE_REMAINING)) {
                if (stolen == remaining) {
                    claimer().release(theirsReserved);
                }
                batch = theirTasks;
                assign(first, stolen);
                return true;
            }
            claimer().release(stolen - 1);
        }
    }

    /** Returns the index of the first remaining task; {@link Long#MAX_VALUE} if none remains. The result is a snapshot. */
    final long firstRemaining() {
        long now = state;
        return remaining(now) == 0 ? Long.MAX_VALUE : firstRemaining(now);
    }

    private long firstRemaining(long now) {
        return indexOffset + epochNumber(now) + ((now & PHASE) == IDLE ? 0 : 1); // an idle worker is already in the next epoch
    }

    private void releaseIfLast(long before) {
        if (remaining(before) == 1) {
            claimer().release(reserved);
        }
    }

    private static int remaining(long state) {
        return (int) ((state & REMAINING) >> REMAINING_SHIFT);
    }

    private static long epochNumber(long state) {
        return state >>> EPOCH_SHIFT;
    }

    // Cancellation

    /** Returns the number of the current task, for {@link #cancel}. */
    public final long epoch() {
        return epochNumber(state);
    }

    /** Returns whether this worker is running a task or calling the source. The result is a snapshot. */
    public final boolean isBusy() {
        return (state & PHASE) != IDLE;
    }

    /** Returns whether the worker's thread is calling the source, or is between two claims. */
    public final boolean isClaiming() {
        return (long) START_CLOCK.getAcquire(this) == NO_TASK;
    }

    /** Returns whether the current task was cancelled. Called by the worker's own thread. */
    public final boolean isCancelled() {
        return isCancelled(state);
    }

    /** Like {@link #isCancelled()}, but returns false inside a shield. */
    protected final boolean isCancelledOutsideOfShields() {
        long now = state;
        return isCancelled(now) && (now & PHASE) != SHIELDED_CANCELLED;
    }

    /** Returns whether the current task is inside a shield. Called by the worker's own thread. */
    protected final boolean isShielded() {
        for (long spin = 0; ; spin = Spinner.backOff(spin)) {
            long phase = state & PHASE;
            if (phase != INTERRUPTING) {
                return phase == SHIELDED || phase == SHIELDED_CANCELLED;
            }
        }
    }

    /** Returns whether the current task is cancelled, unless a shield has kept that from it so far. Called by the worker's own thread. */
    protected final boolean hasReceivedCancellation() {
        return isCancelled() && (isShieldLate || !isShielded());
    }

    /** Returns whether the current task was interrupted, and has cleared its interrupt status since. Called by the worker's own thread. */
    protected final boolean hasConsumedInterrupt() {
        for (long spin = 0; (state & PHASE) == INTERRUPTING; ) {
            spin = Spinner.backOff(spin);
        }
        return hasTakenInterrupt(epoch());
    }

    private static boolean isCancelled(long state) {
        long phase = state & PHASE;
        return phase == INTERRUPTING || phase == INTERRUPTED || phase == SHIELDED_CANCELLED;
    }

    /**
     * Cancels the task with the given epoch if it is still running.
     *
     * @param interrupt whether to interrupt the thread, or only to record the cancellation
     * @return whether this call cancelled the task
     */
    final boolean cancel(long epoch, boolean interrupt, long nowNanos) {
        for (long spin = 0; ; ) {
            long now = state;
            if (epochNumber(now) != epoch) {
                return false;
            }
            switch ((int) (now & PHASE)) {
                case (int) RUNNING -> {
                    if (lockState(now)) {
                        cancelledAt = nowNanos;
                        markCancelled(now, INTERRUPTED, interrupt);
                        return true;
                    }
                }
                case (int) SHIELDED -> {
                    if (lockState(now)) {
                        cancelledAt = nowNanos;
                        markCancelled(now, SHIELDED_CANCELLED, false);
                        return true;
                    }
                }
                case (int) CHANGING -> spin = Spinner.backOff(spin);
                default -> {
                    return false;
                }
            }
        }
    }

    /** Interrupts the task with the given epoch again, if it {@linkplain #hasTakenInterrupt has consumed} the last interrupt. */
    protected final void interruptAgain(long epoch) {
        long now = state;
        if (hasTakenInterrupt(epoch) && lockState(now)) {
            repeats++;
            markCancelled(now, INTERRUPTED, true);
        }
    }

    protected final int repeats() {
        return repeats;
    }

    /**
     * Returns whether the task with the given epoch was interrupted, is not shielded, and is still running after consuming the interrupt.
     */
    final boolean hasTakenInterrupt(long epoch) {
        Thread running = thread;
        long now = state;
        return epochNumber(now) == epoch && (now & PHASE) == INTERRUPTED && running != null && !running.isInterrupted();
    }

    /**
     * Enters the INTERRUPTING phase, during which only the caller may write the state. Returns false if another thread changed the state
     * first.
     */
    private boolean lockState(long now) {
        return STATE.compareAndSet(this, now, now - (now & PHASE) + INTERRUPTING);
    }

    private void markCancelled(long now, long phase, boolean interrupt) {
        try {
            Thread running = thread;
            InterruptHandler handler = interruptHandler;
            if (interrupt && running != null && (handler == null || !handler.deferInterrupt())) {
                InterruptWatchdog.interrupt(running);
            } else {
                LockSupport.unpark(running); // the thread may be parked in a wait that checks for cancellation
            }
        } finally {
            state = now - (now & PHASE) + phase;
        }
    }

    public final @Nullable InterruptHandler interruptHandler() {
        return interruptHandler;
    }

    /**
     * Replaces the interrupt handler, and waits for any canceller that may still be using the previous handler. Called by the worker's own
     * thread.
     */
    public final void setInterruptHandler(@Nullable InterruptHandler handler) {
        interruptHandler = handler;
        for (long spin = 0; (state & PHASE) == INTERRUPTING; ) {
            spin = Spinner.backOff(spin);
        }
    }

    /** Returns whether the task with the given epoch was cancelled and is still running. */
    public final boolean isRunningCancelled(long epoch) {
        long now = state;
        return epochNumber(now) == epoch && isCancelled(now);
    }

    /** Returns the enforcer's record of the task with the given epoch, or null if there is no record or the task is no longer running. */
    final @Nullable CancelledTask cancelledTask(long epoch) {
        CancelledTask known = isRunningCancelled(epoch) ? cancelledTask : null;
        return known != null && known.epoch == epoch ? known : null;
    }

    /**
     * Returns the record of the current task, or null if the task was not cancelled. The enforcer creates the record lazily through this
     * method, so that the cancelling thread does not have to allocate.
     */
    final @Nullable CancelledTask recordIfCancelled() {
        long now = state;
        if (!isCancelled(now) || (now & PHASE) == INTERRUPTING) { // the canceller calls the enforcer after leaving this phase
            return null;
        }
        CancelledTask known = cancelledTask;
        if (known == null || known.epoch != epochNumber(now)) {
            cancelledTask = known = new CancelledTask(epochNumber(now), cancelledAt);
        }
        return known;
    }

    /** Returns whether the task with the given epoch is still running, and has been interrupted more than once. */
    public final boolean isInterruptRepeated(long epoch) {
        CancelledTask known = cancelledTask(epoch);
        return known != null && known.repeated;
    }

    /** If the current task was cancelled, restarts the time allowed for its cleanup. Called by the worker's own thread. */
    public final void restartCleanupTime() {
        CancelledTask known = cancelledTask(epoch());
        if (known != null) {
            known.cleaning = false;
        }
    }

    /** Returns the worker's thread, or null if the thread has left the crew. Used in reports. */
    public final @Nullable Thread thread() {
        return thread;
    }

    /** Returns the current activity of the worker's thread, or null if the thread is idle. May be called by any thread. */
    public final @Nullable WorkerSnapshot snapshot() {
        while (true) {
            long now = state;
            Thread running = thread;
            if ((now & PHASE) == IDLE || running == null) {
                return null;
            }
            long begun = (long) START_CLOCK.getAcquire(this);
            long index = indexOffset + epochNumber(now);
            VarHandle.acquireFence();
            // The offset may be stale if the epoch or the start time has changed meanwhile.
            if (epochNumber(state) == epochNumber(now) && (long) START_CLOCK.getAcquire(this) == begun) {
                return new WorkerSnapshot(running, epochNumber(now), index, begun, begun == NO_TASK, isCancelled(now));
            }
        }
    }

    /**
     * Defers interrupts for the current task until {@link #unshield}. Called by the worker's own thread.
     *
     * @param interrupt whether cancellation interrupts the thread; if not, a pending interrupt is not from Braid and stays set
     * @return true if this call shielded the task, in which case the caller must call {@link #unshield}
     */
    public final boolean shield(boolean interrupt) {
        for (long spin = 0; ; ) {
            long now = state;
            switch ((int) (now & PHASE)) {
                case (int) RUNNING -> {
                    if (STATE.compareAndSet(this, now, now - RUNNING + SHIELDED)) {
                        return true;
                    }
                }
                case (int) INTERRUPTED -> {
                    if (STATE.compareAndSet(this, now, now - INTERRUPTED + SHIELDED_CANCELLED)) {
                        isShieldLate = true;
                        if (interrupt) {
                            interruptTaken = !Thread.interrupted(); // a pending interrupt is restored by unshield
                        }
                        return true;
                    }
                }
                case (int) INTERRUPTING -> spin = Spinner.backOff(spin);
                default -> {
                    return false;
                }
            }
        }
    }

    /**
     * Ends the shield after a call to {@link #shield} that returned true. Delivers the interrupt if the task was cancelled during the
     * shield, or was cancelled earlier and had not yet consumed its interrupt.
     */
    public final void unshield(boolean interrupt) {
        restartCleanupTime();
        for (long spin = 0; ; ) {
            long now = state;
            if ((now & PHASE) == INTERRUPTING) {
                spin = Spinner.backOff(spin);
                continue;
            }
            boolean cancelled = (now & PHASE) == SHIELDED_CANCELLED;
            if (STATE.compareAndSet(this, now, now - (now & PHASE) + (cancelled ? INTERRUPTED : RUNNING))) {
                if (cancelled && interrupt && !interruptTaken) {
                    Thread.currentThread().interrupt();
                }
                interruptTaken = isShieldLate = false;
                return;
            }
        }
    }
}
