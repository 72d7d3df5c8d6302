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
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The recorded state of a started task. The task's threads write the state, and the recorder reads it after the task has finished. Only the
 * values that are known from the start, and the {@link RetryState}, are read earlier.
 *
 * <p>The task is timed on the recorder's clock, from the first call of its function to the last return. The duration that observers receive
 * is unsuitable, because it is measured from an earlier point and can include class loading.
 */
public final class RecordedTask implements OfTask {

    private static final int MAX_NAME = 1_000;

    private final RecordedRun run;
    private final long index;
    private final String name;

    /** The time at which the task was first observed, before any wait for permits or a rate limit. */
    private final long observed;

    private final long waitedBefore;

    /** The task's lane, or -1 until its start event is processed. Accessed only by the recorder or the replay. */
    int lane = -1;

    // Written under the lock when the task's function is first called, before the start event is enqueued.
    private boolean hasBegun;
    private long start;

    // Written under the lock, before the completion event is enqueued.
    private boolean hasReturned;
    private long endTime;
    private TaskEnd end = TaskEnd.CANCELLED;
    private @Nullable Throwable thrown;

    /** Written by the task's thread before the task starts. */
    private String key = "";

    /** Set by the task's thread just before the task finishes, and cleared by {@link #ended}. */
    private @Nullable RetriesExhaustedException exhaustion;

    /** Set by the thread that finishes the task, after it has written all other fields. */
    private volatile boolean hasEnded;

    /** The cluster member that ran the task. Written by each attempt's thread. */
    private volatile String member = "";

    /** The task's attempts, or null if the policy has neither retries nor hedges. Guarded by this. */
    private @Nullable List<RecordedAttempt> attempts;

    /** How many retries have been scheduled, plus how many have started. Guarded by this. */
    private int retryEvents;

    // These fields track the current wait and the longest finished wait. Only one attempt waits at a time, because a hedge starts only
    // after the first attempt has stopped waiting.
    private @Nullable String queueReason;
    private long queuedAt;
    private @Nullable QueueWait longestWait;

    RecordedTask(RecordedRun run, Task task, String name, long observed) {
        this.run = run;
        this.index = task.index();
        this.name = ShortText.of(name, MAX_NAME);
        this.observed = observed;
        this.start = observed;
        // All tasks of a collection wait from the start of the run, so that wait is not worth reporting.
        this.waitedBefore = task.run().tasks().isPresent() ? 0 : task.waited().toNanos();
    }

    /** Creates an already finished task with no wait time, for a {@link Replay}. */
    RecordedTask(RecordedRun run, Task task, String name, int lane, long start, Outcome<?> outcome, Duration elapsed) {
        this(run, task, name, start);
        this.lane = lane;
        this.hasBegun = true;
        this.endTime = start + Math.max(0, elapsed.toNanos());
        setEnd(TaskEnd.of(outcome), TaskEnd.thrown(outcome));
    }

    /** Called just before the task's function runs. */
    @Override
    public Propagator.Restore enter() {
        // If there are several observers, this method is called again when the outcome is reported. Do not time that call.
        if (hasReturned()) {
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

    /** Records the start time on the first call. Returns the current time, so that the first attempt can share the task's start time. */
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

    /** Records the current time as the finish time and returns it. A later attempt overwrites the finish time. */
    public synchronized long finish() {
        long now = beginOnce(); // the function may never have been called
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
        hasReturned = false; // if the task is cancelled during the backoff, it needs a new finish time
        if (attempt instanceof Outcome.Success<?> success) {
            rejectLastAttempt(success.value());
        }
        retryEvents++;
        run.retrying().add(this);
    }

    /** Counts a retry. It counts only once it starts, because the task may be cancelled during the backoff. */
    synchronized void retryBegan() {
        retryEvents++;
        run.countRetry();
    }

    private synchronized void rejectLastAttempt(@Nullable Object result) {
        if (attempts != null) {
            // The result came from one of the last two attempts, because the attempt may have been hedged.
            attempts.subList(Math.max(0, attempts.size() - 2), attempts.size()).forEach(last -> last.reject(result));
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
            if (retryEvents > 0) {
                run.retrying().remove(this);
            }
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

    /** Returns the name of the task's element, or an empty string if it has none. */
    public String name() {
        return name;
    }

    /** Returns the task's name, or the run name and task index if the task is unnamed. */
    public String label() {
        return name.isEmpty() ? run.run().name() + "/" + index : name;
    }

    /** Returns the task's row in the timeline, which is the lowest row that was free when the task started. */
    public int lane() {
        return lane;
    }

    /** Returns the start time on the recorder's clock. */
    public long start() {
        return start;
    }

    /** Returns how long the task waited for a thread, permits and rate limits before it started. */
    public long waitedNanos() {
        return waitedBefore + start - observed;
    }

    /** Returns the longest wait of any attempt for permits or a rate limit, or null if no attempt waited. */
    public synchronized @Nullable QueueWait longestWait() {
        return longestWait;
    }

    /** Returns the task's duration. Valid only after the task has finished. */
    public long nanos() {
        return endTime - start;
    }

    long endTime() {
        return endTime;
    }

    /** Returns whether the task has finished. Its outcome and duration are not valid until then. */
    public boolean hasEnded() {
        return hasEnded;
    }

    public TaskEnd end() {
        return end;
    }

    /** Returns the exception that explains why the task failed or exhausted its retries, or null for any other outcome. */
    public @Nullable Throwable failure() {
        return end == TaskEnd.FAILED || end == TaskEnd.EXHAUSTED ? thrown : null;
    }

    /** Returns whether the task {@linkplain FailureDetails#isEarlier failed in an earlier run}. */
    public boolean isEarlier() {
        return failure() instanceof FailureDetails details && details.isEarlier();
    }

    /** Returns the exception that a cancelled task threw, or null. Its stack trace shows where the task was when it was cancelled. */
    public @Nullable Throwable cancellation() {
        return end == TaskEnd.CANCELLED ? thrown : null;
    }

    /** Returns the task's key under a per-key concurrency limit, or an empty string if it has none. */
    public String key() {
        return key;
    }

    /** Returns the cluster member that last ran the task, or an empty string if the task ran locally. */
    public String member() {
        return member;
    }

    /** Returns the attempts so far. The list is empty if the policy has neither retries nor hedges. */
    public synchronized List<RecordedAttempt> attempts() {
        return attempts == null ? List.of() : List.copyOf(attempts);
    }

    /** Returns a number that changes whenever a retry is scheduled or starts. */
    public synchronized int retryEvents() {
        return retryEvents;
    }

    /** Returns the attempts that have started. Unlike {@link #attempts}, it may be called while the task is running. */
    public synchronized RetryState retryState() {
        List<RecordedAttempt> all = Objects.requireNonNullElse(attempts, List.of());
        int count = all.isEmpty() || all.getLast().hasBegun() ? all.size() : all.size() - 1;
        return new RetryState(count, all.stream().limit(RecordedAttempt.MAX_FAILURES).takeWhile(RecordedAttempt::hasBegun).toList());
    }

    /**
     * The attempts of a running task.
     *
     * @param count how many attempts have started
     * @param first the first of them; the list is bounded, because a task may be retried forever
     */
    public record RetryState(int count, List<RecordedAttempt> first) {}
}
