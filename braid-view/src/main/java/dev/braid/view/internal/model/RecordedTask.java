package dev.braid.view.internal.model;

import dev.braid.Observer.Attempt;
import dev.braid.Observer.OfTask;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.RetriesExhaustedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A task that has begun. Its threads write what they observe; the recorder reads it after the task has ended, except for what is known from
 * the start.
 *
 * <p>Its time is that of its function, from the first call to the last return, by the recorder's clock alone. The duration that observers
 * receive is of no use here: it begins earlier, by as much as the loading of classes takes.
 */
public final class RecordedTask implements OfTask {

    private static final int MAX_NAME = 1_000;

    private final RecordedRun run;
    private final long index;
    private final String name;

    /** When the task was observed first; its permits and its turn may come later. */
    private final long observed;

    private final long waitedBefore;

    /** Used by the recorder or the replay alone; negative until it has seen the start. */
    int lane = -1;

    // Written under the lock when its function is called for the first time, before the recorder gets the task.
    private boolean hasBegun;
    private long start;

    // Written under the lock until it has ended, before the recorder gets the task for the second time.
    private boolean hasReturned;
    private long endTime;
    private TaskEnd end = TaskEnd.CANCELLED;
    private @Nullable Throwable thrown;

    /** Written by the task's thread before it begins. */
    private String key = "";

    /** Set by the task's thread just before the task ends, which clears it. */
    private @Nullable RetriesExhaustedException exhaustion;

    /** Written last when the task ends. Until then it runs. */
    private volatile boolean hasEnded;

    /** Where the task ran; written by the thread of an attempt. */
    private volatile String member = "";

    /** All attempts, if the policy has several. Guarded by this. */
    private @Nullable List<RecordedAttempt> attempts;

    // The current wait and the longest finished one. Only one attempt waits at a time: a hedge starts after the first attempt's wait.
    private @Nullable String queueReason;
    private long queuedAt;
    private @Nullable QueueWait longestWait;

    RecordedTask(RecordedRun run, Task task, String name, long observed) {
        this.run = run;
        this.index = task.index();
        this.name = ShortText.of(name, MAX_NAME);
        this.observed = observed;
        this.start = observed;
        this.waitedBefore = task.run().tasks().isPresent() ? 0 : task.waited().toNanos(); // tasks of a collection all wait from the start
    }

    /** Creates a task that has run already, without waiting. */
    RecordedTask(RecordedRun run, Task task, String name, int lane, long start, Outcome<?> outcome, Duration elapsed) {
        this(run, task, name, start);
        this.lane = lane;
        this.hasBegun = true;
        this.endTime = start + Math.max(0, elapsed.toNanos());
        setEnd(TaskEnd.of(outcome), TaskEnd.thrown(outcome));
    }

    /** The function is about to be called. */
    @Override
    public Propagator.Restore enter() {
        if (hasReturned()) { // for the report of the end, where there are several observers
            return run.recorder().enter(this);
        }
        begin();
        Propagator.Restore outer = run.recorder().enter(this);
        return () -> {
            finish();
            outer.restore();
        };
    }

    private synchronized boolean hasReturned() {
        return hasReturned;
    }

    /** Begins the task, unless it has begun. Returns the time, now: a first attempt begins with its task. */
    public synchronized long begin() {
        dequeue();
        return beginOnce();
    }

    private long beginOnce() {
        long now = run.recorder().nanoTime();
        if (!hasBegun) {
            hasBegun = true;
            start = now;
            run.addBegun(this);
        }
        return now;
    }

    /** Ends the task's time, unless another attempt follows. Returns the time, now. */
    public synchronized long finish() {
        long now = beginOnce(); // if the function was never called
        if (!hasEnded) {
            hasReturned = true;
            endTime = now;
        }
        return now;
    }

    @Override
    public synchronized RecordedAttempt attemptStarted(Attempt attempt) {
        if (attempts == null) {
            attempts = new ArrayList<>(2);
        }
        var recorded = new RecordedAttempt(this, attempt, attempts.size());
        attempts.add(recorded);
        return recorded;
    }

    @Override
    public synchronized void retried(Outcome<?> attempt, Duration backOff) {
        hasReturned = false; // it may be cancelled while it waits
        run.countRetry();
        if (attempt instanceof Outcome.Success<?> success) {
            rejectLastAttempt(success.value());
        }
    }

    private synchronized void rejectLastAttempt(@Nullable Object result) {
        if (attempts != null) {
            attempts.subList(Math.max(0, attempts.size() - 2), attempts.size()).forEach(last -> last.reject(result)); // or its hedge
        }
    }

    @Override
    public void exhausted(RetriesExhaustedException reason) {
        exhaustion = reason;
    }

    @Override
    public synchronized void queued(String reason) {
        dequeue();
        queueReason = reason;
        queuedAt = run.recorder().nanoTime();
        run.countQueued(reason, 1);
    }

    /** Finishes the current wait for permits or a rate limit, if any. */
    public synchronized void dequeue() {
        if (queueReason == null) {
            return;
        }
        long nanos = run.recorder().nanoTime() - queuedAt;
        if (longestWait == null || nanos > longestWait.nanos()) {
            longestWait = new QueueWait(ShortText.of(queueReason, MAX_NAME), nanos);
        }
        run.countQueued(queueReason, -1);
        queueReason = null;
    }

    @Override
    public void keyed(String text) {
        key = ShortText.of(text, MAX_NAME);
    }

    @Override
    public void ranAt(String name) {
        member = name;
    }

    @Override
    public void ended(Outcome<?> outcome, Duration elapsed) {
        Outcome<?> judged = exhaustion == null ? outcome : new Outcome.Failure<>(exhaustion, outcome.attempts());
        TaskEnd how = exhaustion == null ? TaskEnd.of(outcome) : TaskEnd.EXHAUSTED;
        exhaustion = null;
        if (judged instanceof Outcome.Failure<?>(RetriesExhaustedException rejected, _)) {
            rejectLastAttempt(rejected.lastResult());
        }
        Throwable snapshot = TaskEnd.thrown(judged);
        synchronized (this) {
            dequeue();
            if (!hasReturned) {
                finish();
            }
            setEnd(how, snapshot);
        }
        run.addEnded(this);
    }

    private void setEnd(TaskEnd how, @Nullable Throwable snapshot) {
        thrown = snapshot;
        end = how;
        hasEnded = true;
    }

    public RecordedRun run() {
        return run;
    }

    public long index() {
        return index;
    }

    /** Returns the name of what the task works on; empty if that has none. */
    public String name() {
        return name;
    }

    /** Returns the name; for a task without one that of its run, and its number. */
    public String label() {
        return name.isEmpty() ? run.run().name() + "/" + index : name;
    }

    /** Returns the lowest row in which no other task ran at the same time. */
    public int lane() {
        return lane;
    }

    /** Returns when it began, in the recorder's time. */
    public long start() {
        return start;
    }

    /** Returns how long it waited for a thread, for permits and for its turn. */
    public long waitedNanos() {
        return waitedBefore + start - observed;
    }

    /** Returns the longest wait of its attempts for permits or a rate limit; null if none has waited. */
    public synchronized @Nullable QueueWait longestWait() {
        return longestWait;
    }

    /** Returns how long it took, if it has ended. */
    public long nanos() {
        return endTime - start;
    }

    long endTime() {
        return endTime;
    }

    /** Returns whether it has ended. Only then its end is known. */
    public boolean hasEnded() {
        return hasEnded;
    }

    public TaskEnd end() {
        return end;
    }

    /** Returns the exception that failed it, or that says why its result was rejected; otherwise null. */
    public @Nullable Throwable failure() {
        return end == TaskEnd.FAILED || end == TaskEnd.EXHAUSTED ? thrown : null;
    }

    /** Returns the exception with which it ended when it was cancelled, whose stack says where it was; null if there is none. */
    public @Nullable Throwable cancellation() {
        return end == TaskEnd.CANCELLED ? thrown : null;
    }

    /** Returns the key by which its run limits tasks; empty if it has none. */
    public String key() {
        return key;
    }

    /** Returns the member of a cluster that ran it last; empty if it ran here. */
    public String member() {
        return member;
    }

    /** Returns its attempts so far; empty if its policy has neither retries nor hedges. */
    public synchronized List<RecordedAttempt> attempts() {
        return attempts == null ? List.of() : List.copyOf(attempts);
    }
}
