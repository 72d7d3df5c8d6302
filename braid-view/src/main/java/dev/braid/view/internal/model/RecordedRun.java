package dev.braid.view.internal.model;

import dev.braid.Observer.End;
import dev.braid.Observer.OfRun;
import dev.braid.Observer.PipelineProgress;
import dev.braid.Observer.Run;
import dev.braid.Observer.StageWaits;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.RetriesExhaustedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run that a {@link Recorder} observes. To keep the overhead per task low, task threads only enqueue events. The recorder drains the
 * events and maintains the counts.
 */
public final class RecordedRun implements OfRun {

    private final Recorder recorder;
    private final Run run;
    private final @Nullable RecordedTask around;
    private final long called;
    private final long start;
    private final LongAdder forked = new LongAdder();
    private final LongAdder retries = new LongAdder();
    private final Map<String, Integer> queues = new ConcurrentHashMap<>();
    private final Set<RecordedTask> retrying = ConcurrentHashMap.newKeySet();

    /** Overrides the run's own task count if not null. Set before the first task starts. */
    private volatile @Nullable Supplier<TaskTotal> total;

    /** Null unless this run is a pipeline stage. Written by the threads that start and finish the run. */
    private volatile @Nullable StageWaits stageWaits;

    /** Null unless this run is a whole pipeline. Written by the threads that start and finish the run. */
    private volatile @Nullable PipelineProgress pipeline;

    private final FailedElements failedElements = new FailedElements();
    private final TaskEvents events;

    // Accessed only by the recorder, one thread at a time.
    private long begun;
    private long earlier;
    private final Lanes lanes = new Lanes();
    private final EndCounts ended = new EndCounts();
    private final TimeLeft timeLeft;

    /** Null while the run is active. Written by the thread that finishes the run, before it notifies the recorder. */
    private volatile @Nullable Summary summary;

    /** Published by the subsequent volatile write to {@link #summary}. */
    private @Nullable String cause;

    /** Published like {@link #cause}. */
    private String outcome = "";

    RecordedRun(Recorder recorder, Run run, @Nullable RecordedTask around, long called, long start) {
        this.recorder = recorder;
        this.run = run;
        this.around = around;
        this.called = called;
        this.start = start;
        this.events = new TaskEvents(recorder.backlog());
        this.timeLeft = new TimeLeft(start);
    }

    // Observer callbacks

    @Override
    public void stageStarted(StageWaits waits) {
        stageWaits = waits;
    }

    @Override
    public void pipelineStarted(PipelineProgress progress) {
        pipeline = progress;
    }

    @Override
    public void elementFailed(String stage, Throwable failure) {
        failedElements.add(stage, failure, TaskEnd.FAILED);
    }

    @Override
    public void elementExhausted(String stage, RetriesExhaustedException reason) {
        failedElements.add(stage, reason, TaskEnd.EXHAUSTED);
    }

    @Override
    public void taskForked() {
        forked.increment();
    }

    @Override
    public RecordedTask taskStarted(Task task, Object element, Supplier<String> text) {
        return new RecordedTask(this, task, text.get(), recorder.nanoTime());
    }

    void addBegun(RecordedTask task) {
        events.addBegun(task);
    }

    /** Enqueues a finished task. Blocks if events arrive faster than the views consume them. */
    void addEnded(RecordedTask task) {
        events.addEnded(task);
    }

    /** Updates the number of tasks that are queued for {@code reason}, ignoring its suffix in parentheses, which varies between tasks. */
    void countQueued(String reason, int change) {
        int numbers = reason.lastIndexOf(" (");
        queues.merge(numbers < 0 ? reason : reason.substring(0, numbers), change, (a, b) -> a + b == 0 ? null : a + b);
    }

    void countRetry() {
        retries.increment();
    }

    @Override
    public void ended(Summary numbers) {
        end(numbers, outcomeOf(numbers.end()), numbers.cause().map(ExceptionSnapshot::of).map(FailureText::describe).orElse(null));
    }

    /** Returns the name of an outcome in a report's data. */
    public static String outcomeOf(End end) {
        return end == End.DEADLINE_EXCEEDED ? "deadline" : end.name().toLowerCase(Locale.ROOT);
    }

    void end(Summary numbers, String outcomeName, @Nullable String causeText) {
        stageWaits = stageWaits().map(StageTimes::of).orElse(null);
        pipeline = pipeline().map(PipelineCounts::of).orElse(null);
        outcome = outcomeName;
        cause = causeText;
        summary = numbers;
        recorder.end(this);
    }

    // Methods for the recorder

    /** Passes the pending events up to the time {@code until} to the views. */
    void update(long until, List<RunView> views) {
        events.collect();
        while (passOnNextEvents(until, views)) {
            views.forEach(RunView::flush);
        }
        TaskBlock dropped = events.takeDropped();
        if (dropped != null) {
            begun += dropped.counts().total();
            ended.addAll(dropped.counts());
            timeLeft.addEnded(dropped);
            views.forEach(view -> view.dropped(this, dropped));
        }
    }

    /** Passes all remaining events of a finished run to the views. */
    void updateToEnd(List<RunView> views) {
        try {
            update(Long.MAX_VALUE, views);
        } finally {
            events.clear(); // if a view threw, the remaining events would otherwise stay in the backlog forever
        }
    }

    /** Passes one batch of events to the views and returns whether there may be more. */
    private boolean passOnNextEvents(long until, List<RunView> views) {
        List<RecordedTask> newlyBegun = new ArrayList<>();
        List<RecordedTask> newlyEnded = new ArrayList<>();
        boolean hasMore = events.take(until, this::isFull, task -> {
            lanes.add(task);
            begun++;
            timeLeft.addBegun(task);
            newlyBegun.add(task);
        }, task -> {
            lanes.remove(task);
            ended.add(task.end());
            if (task.isEarlier()) {
                earlier++;
            } else {
                timeLeft.addEnded(task);
            }
            newlyEnded.add(task);
        });
        newlyBegun.removeIf(task -> !lanes.contains(task));
        if (!newlyBegun.isEmpty() || !newlyEnded.isEmpty()) {
            views.forEach(view -> view.update(this, newlyBegun, newlyEnded));
        }
        return hasMore;
    }

    private boolean isFull() {
        return run.limit().isPresent() && lanes.count() >= run.limit().getAsInt();
    }

    Recorder recorder() {
        return recorder;
    }

    // Methods for views

    public Run run() {
        return run;
    }

    /** Returns the start time on the recorder's clock. */
    public long start() {
        return start;
    }

    /** Returns the time at which the run was requested. For a pipeline stage, this is earlier than its start. */
    public long called() {
        return called;
    }

    /** Returns the task that started this run, if the same recorder observes that task. */
    public Optional<RecordedTask> around() {
        return Optional.ofNullable(around);
    }

    /** Returns the number of tasks known so far. */
    public TaskTotal total() {
        Supplier<TaskTotal> own = total;
        if (own != null) {
            return own.get();
        }
        return run.tasks().isPresent() ? new TaskTotal(run.tasks().getAsLong(), true) : new TaskTotal(forked.sum(), false);
    }

    /** Sets the supplier of the task count, for a run that does not know the count itself. */
    public void setTotal(Supplier<TaskTotal> total) {
        this.total = total;
    }

    /** Returns the unfinished tasks for which a retry has been scheduled. The tasks add and remove themselves. */
    public Set<RecordedTask> retrying() {
        return retrying;
    }

    /** Returns the number of retries that have started. */
    public long retries() {
        return retries.sum();
    }

    /** Returns how many tasks are queued right now, by reason, such as {@code waiting for database permits}. */
    public Map<String, Integer> queues() {
        return new TreeMap<>(queues);
    }

    /** Returns how many tasks have started. */
    public long begun() {
        return begun;
    }

    /** Returns the number of finished tasks for each outcome. */
    public EndCounts ended() {
        return ended;
    }

    /** Returns how many of the failed tasks {@linkplain RecordedTask#isEarlier failed in an earlier run}. They do not count as progress. */
    public long earlier() {
        return earlier;
    }

    /** Returns the running tasks, oldest first. */
    public Stream<RecordedTask> running() {
        return lanes.running();
    }

    /** Returns the estimated time remaining at {@code now}, or empty if it is unknown. */
    public Optional<Duration> timeLeft(long now) {
        return timeLeft.estimate(total().minus(earlier), now);
    }

    /** If this run is a pipeline stage, returns how long it has waited for the adjacent stages. */
    public Optional<StageWaits> stageWaits() {
        return Optional.ofNullable(stageWaits);
    }

    /** If this run is a whole pipeline, returns its element counts. */
    public Optional<PipelineProgress> pipeline() {
        return Optional.ofNullable(pipeline);
    }

    /** If this run is a whole pipeline, returns the failures in its stages that are not recorded as tasks. */
    public FailedElements failedElements() {
        return failedElements;
    }

    /** Returns the run's summary, or empty if the run is still active. */
    public Optional<Summary> summary() {
        return Optional.ofNullable(summary);
    }

    /** Returns the outcome of a finished run, as it is named in a report's data. A {@link Replay} has outcomes that its summary lacks. */
    public String outcome() {
        return outcome;
    }

    /**
     * Returns a description of the exception that stopped the run, if any. Views must use this text instead of calling the exception's
     * methods, as {@link ExceptionSnapshot} explains.
     */
    public Optional<String> cause() {
        return Optional.ofNullable(cause);
    }
}
