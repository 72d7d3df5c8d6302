package dev.braid.view.internal.model;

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
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A run that a {@link Recorder} observes. The threads of tasks only add events; the recorder takes them and keeps the counts, so that a task
 * costs its thread little.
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

    /** Null if the run itself knows it; set before the first task begins. */
    private volatile @Nullable Supplier<TaskTotal> total;

    /** Null unless this is a stage of a pipeline; written by the threads that begin and end the run. */
    private volatile @Nullable StageWaits stageWaits;

    /** Null unless this is a whole pipeline; written by the threads that begin and end the run. */
    private volatile @Nullable PipelineProgress pipeline;

    private final FailedElements failedElements = new FailedElements();
    private final TaskEvents events;

    // Used by the recorder alone, one thread at a time.
    private long begun;
    private final Lanes lanes = new Lanes();
    private final EndCounts ended = new EndCounts();
    private final TimeLeft timeLeft;

    /** Written by the thread that ends the run, which then calls the recorder. */
    private volatile @Nullable Summary summary;

    /** Written before {@link #summary}. */
    private @Nullable String cause;

    RecordedRun(Recorder recorder, Run run, @Nullable RecordedTask around, long called, long start) {
        this.recorder = recorder;
        this.run = run;
        this.around = around;
        this.called = called;
        this.start = start;
        this.events = new TaskEvents(recorder.backlog());
        this.timeLeft = new TimeLeft(start);
    }

    // Events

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

    /** Called by an observer around this one that does not know the method with a text. */
    @Override
    public RecordedTask taskStarted(Task task, Object element) {
        return taskStarted(task, element, () -> "");
    }

    @Override
    public RecordedTask taskStarted(Task task, Object element, Supplier<String> text) {
        return new RecordedTask(this, task, text.get(), recorder.nanoTime());
    }

    void addBegun(RecordedTask task) {
        events.addBegun(task);
    }

    /** Adds a task that has ended. Blocks if events arrive faster than the views take them. */
    void addEnded(RecordedTask task) {
        events.addEnded(task);
    }

    /** Counts tasks by their reason without its trailing numbers in parentheses, which differ from task to task. */
    void countQueued(String reason, int change) {
        int numbers = reason.lastIndexOf(" (");
        queues.merge(numbers < 0 ? reason : reason.substring(0, numbers), change, (a, b) -> a + b == 0 ? null : a + b);
    }

    void countRetry() {
        retries.increment();
    }

    @Override
    public void ended(Summary numbers) {
        stageWaits = stageWaits().map(StageTimes::of).orElse(null);
        pipeline = pipeline().map(PipelineCounts::of).orElse(null);
        cause = numbers.cause().map(ExceptionSnapshot::of).map(FailureText::describe).orElse(null);
        summary = numbers;
        recorder.end(this);
    }

    // For the recorder

    /** Passes on what has happened since the last call, up to a time. */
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

    /** Passes on all remaining events of a run that has finished. */
    void updateToEnd(List<RunView> views) {
        try {
            update(Long.MAX_VALUE, views);
        } finally {
            events.clear(); // if a view has thrown, the rest would fill the backlog forever
        }
    }

    /** Returns whether there may be more. */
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
            timeLeft.addEnded(task);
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

    // For views

    public Run run() {
        return run;
    }

    /** Returns when it began, in the recorder's time. */
    public long start() {
        return start;
    }

    /** Returns when it was called: before it began, if it is a stage of a pipeline. */
    public long called() {
        return called;
    }

    /** Returns the task in which it began, if that has the same recorder. */
    public Optional<RecordedTask> around() {
        return Optional.ofNullable(around);
    }

    /** Returns how many tasks there are, as far as known. */
    public TaskTotal total() {
        Supplier<TaskTotal> own = total;
        if (own != null) {
            return own.get();
        }
        return run.tasks().isPresent() ? new TaskTotal(run.tasks().getAsLong(), true) : new TaskTotal(forked.sum(), false);
    }

    /** Sets what returns the number of tasks, for a run that does not know it. */
    public void setTotal(Supplier<TaskTotal> total) {
        this.total = total;
    }

    /** Returns how many attempts followed a failed one. */
    public long retries() {
        return retries.sum();
    }

    /** Returns how many tasks are queued right now, by reason, such as {@code waiting for database permits}. */
    public Map<String, Integer> queues() {
        return new TreeMap<>(queues);
    }

    /** Returns how many tasks have begun. */
    public long begun() {
        return begun;
    }

    /** Returns how many tasks have ended, and how. */
    public EndCounts ended() {
        return ended;
    }

    /** Returns the running tasks, oldest first. */
    public Stream<RecordedTask> running() {
        return lanes.running();
    }

    /** Returns how long the run will probably last from {@code now} on; empty if that is unknown. */
    public Optional<Duration> timeLeft(long now) {
        return timeLeft.estimate(total(), now);
    }

    /** Returns how long it has waited for the stages around it, if it is a stage of a pipeline. */
    public Optional<StageWaits> stageWaits() {
        return Optional.ofNullable(stageWaits);
    }

    /** Returns its counts, if it is a whole pipeline. */
    public Optional<PipelineProgress> pipeline() {
        return Optional.ofNullable(pipeline);
    }

    /** Returns the failures in its stages that are not recorded as tasks, if it is a whole pipeline. */
    public FailedElements failedElements() {
        return failedElements;
    }

    /** Returns the numbers of the whole run, if it has ended. */
    public Optional<Summary> summary() {
        return Optional.ofNullable(summary);
    }

    /** Returns the text of the summary's cause, if any. Views must not call the cause itself: see {@link ExceptionSnapshot}. */
    public Optional<String> cause() {
        return Optional.ofNullable(cause);
    }
}
