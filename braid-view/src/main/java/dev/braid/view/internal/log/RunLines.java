package dev.braid.view.internal.log;

import static java.util.concurrent.TimeUnit.MICROSECONDS;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.StageWaits;
import dev.braid.Observer.Summary;
import dev.braid.view.internal.log.FailureCauses.Cause;
import dev.braid.view.internal.log.FailureCauses.Failure;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskBlock;
import dev.braid.view.internal.model.TaskEnd;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import java.util.stream.Collectors;

/** Writes the log lines of one run. Tasks are batched, because one line per task would bloat the log. */
final class RunLines {

    /** A batch is written early if it exceeds this many tasks, because the run's caller has to wait while the final batch is written. */
    private static final int MAX_TASKS = 1_000;

    /**
     * The minimum time between lines once tasks are being merged, in nanoseconds. Each line lists the running tasks, and a listed task can
     * no longer be merged.
     */
    private static final long LONG_RUN_INTERVAL = 1_000_000_000;

    /** The maximum number of cancelled tasks per line whose stack traces are logged. The longest-running tasks are chosen. */
    private static final int MAX_EXPLAINED = 20;

    /**
     * How many tasks are listed individually after a summary. It is low enough that even long names do not refill the dashboard at once.
     */
    private static final int SINGLE_TASKS_AFTER_SUMMARY = 10_000;

    private final LineSink lines;
    private final RecordedRun run;
    private final LongUnaryOperator micros;
    private final TaskEntries entries;
    private final RetryEntries retries;
    private final PipelineEntries pipeline;
    private final FailureCauses causes;
    private final List<RecordedTask> begun = new ArrayList<>();
    private final List<RecordedTask> ended = new ArrayList<>();
    private final Map<RecordedTask, Failure> failures = new LinkedHashMap<>();
    private TaskMerger merger = new TaskMerger(TaskMerger.SINGLE_TASKS);

    /** A summary of all finished tasks that have been written. */
    private final TaskSummary written = new TaskSummary();

    private long dropped;

    /** The total task count that was last written. */
    private long total;

    /** Whether the last line included an estimate of the time remaining. */
    private boolean hasTimeLeft;

    /** The queue lengths that were last written. */
    private Map<String, Integer> queues = Map.of();

    private long lastWritten;

    /** @param micros converts a reading of the recorder's clock to a log timestamp */
    RunLines(LineSink lines, RecordedRun run, LongUnaryOperator micros) {
        this.lines = lines;
        this.run = run;
        this.micros = micros;
        var details = new DetailBudget();
        this.causes = new FailureCauses(details);
        this.entries = new TaskEntries(micros, causes, details);
        this.retries = new RetryEntries(run, entries, task -> merger.isListed(task));
        this.pipeline = new PipelineEntries(run, details);
        this.lastWritten = run.start();
        this.total = run.run().tasks().orElse(0);
        writeBegin(run.run());
    }

    private void write(JsonLine.Fields fields) {
        lines.add(run.run().id(), lineOf(fields));
    }

    private String lineOf(JsonLine.Fields fields) {
        return JsonLine.of(json -> {
            json.writeNumberField("run", run.run().id());
            fields.write(json);
        });
    }

    private void writeBegin(Run known) {
        write(json -> {
            json.writeNumberField("began", micros.applyAsLong(run.start()));
            if (run.called() < run.start()) {
                json.writeNumberField("called", micros.applyAsLong(run.called()));
            }
            json.writeStringField("name", known.name());
            if (known.limit().isPresent()) {
                json.writeNumberField("limit", known.limit().getAsInt());
            }
            if (known.tasks().isPresent()) {
                json.writeNumberField("tasks", known.tasks().getAsLong());
            }
            if (run.around().isPresent()) {
                RecordedTask around = run.around().get();
                json.writeArrayFieldStart("in");
                json.writeNumber(around.run().run().id());
                json.writeNumber(around.index());
                json.writeEndArray();
            }
        });
    }

    /** Adds tasks to the pending batch. */
    void add(List<RecordedTask> newlyBegun, List<RecordedTask> newlyEnded, long now) {
        begun.addAll(newlyBegun);
        for (RecordedTask task : newlyEnded) {
            Failure failure = task.failure() == null ? null : causes.add(task.failure(), task.name());
            if (merger.isSingle(task, failure)) {
                ended.add(task);
                if (failure != null) {
                    failures.put(task, failure);
                }
            }
        }
        if (ended.size() > MAX_TASKS) {
            writeTasks(now);
        }
    }

    void addDropped(TaskBlock tasks) {
        merger.addDropped(tasks, causes);
        dropped += tasks.counts().total();
    }

    /**
     * Writes the pending batch if enough time has passed since the last line.
     *
     * @param interval the minimum time between two lines
     * @param silence the time after which a line is written even if nothing has changed
     */
    void writeIfDue(long now, long interval, long silence) {
        long since = now - lastWritten;
        boolean hasNews = hasTasks() || (hasTimeLeft && run.timeLeft(now).isEmpty()) || !queues.equals(run.queues()) || pipeline.hasNews()
                || retries.hasNews();
        if (since >= (hasNews ? Math.max(interval, merger.isMerging() ? LONG_RUN_INTERVAL : 0) : silence)) {
            writeTasks(now);
        }
    }

    private boolean hasTasks() {
        return !begun.isEmpty() || !ended.isEmpty() || merger.hasBlocks();
    }

    private void writeTasks(long now) {
        lastWritten = now;
        MergedTasks merged = merger.take();
        String news = lineOf(json -> {
            writeProgress(json, now);
            writeRunning(json);
            entries.writeEnded(json, ended, failures, explained());
            entries.writeMerged(json, merged);
        });
        causes.takeNew().forEach(this::writeCause); // writing the entries above may have added the causes of failed attempts
        pipeline.takeNewSamples().forEach(this::write);
        ended.forEach(task -> written.add(task, failures.get(task)));
        written.addAll(merged);
        ended.clear();
        failures.clear();
        if (lines.addTasks(run.run().id(), news)) {
            replaceTasks(now);
        }
    }

    /** Replaces all lines about tasks with a summary. The next tasks and failures are listed individually again. */
    private void replaceTasks(long now) {
        merger.finish();
        written.addAll(merger.take());
        merger = new TaskMerger(SINGLE_TASKS_AFTER_SUMMARY);
        total = 0;
        retries.forgetWritten();
        run.running().forEach(begun::add);
        lines.replaceTasks(run.run().id(), lineOf(json -> {
            json.writeBooleanField("summary", true);
            writeProgress(json, now);
            writeRunning(json);
            entries.writeEnded(json, written.slowest(), written.failuresOfSlowest(), Set.of());
            entries.writeMerged(json, written.others());
        }));
    }

    private void writeProgress(JsonGenerator json, long now) throws IOException {
        json.writeNumberField("now", micros.applyAsLong(now));
        if (run.total().count() != total) { // it shrinks when a resumed run skips jobs
            total = run.total().count();
            json.writeNumberField("total", total);
        }
        if (dropped > 0) {
            json.writeNumberField("dropped", dropped);
        }
        writeTimeLeft(json, now);
        writeTotals(json);
        writeQueues(json);
    }

    /** Writes the cumulative values that appear both in updates and in the run's final line. */
    private void writeTotals(JsonGenerator json) throws IOException {
        writeStage(json);
        pipeline.writeCounts(json);
        long exhausted = run.ended().of(TaskEnd.EXHAUSTED);
        if (exhausted > 0) {
            json.writeNumberField("exhausted", exhausted);
        }
    }

    private void writeRunning(JsonGenerator json) throws IOException {
        begun.removeIf(RecordedTask::hasEnded);
        merger.addListed(begun);
        entries.writeRunning(json, begun);
        begun.clear();
        retries.write(json);
    }

    private void writeTimeLeft(JsonGenerator json, long now) throws IOException {
        Optional<Duration> left = run.summary().isPresent() ? Optional.empty() : run.timeLeft(now);
        hasTimeLeft = left.isPresent();
        if (left.isPresent()) {
            json.writeNumberField("left", MICROSECONDS.convert(left.get()));
        }
    }

    private void writeStage(JsonGenerator json) throws IOException {
        StageWaits waits = run.stageWaits().orElse(null);
        if (waits != null) {
            long[] numbers = {
                waits.pipeline(),
                MICROSECONDS.convert(waits.forInput()),
                MICROSECONDS.convert(waits.forOutput()),
                MICROSECONDS.convert(waits.forWindow())
            };
            json.writeFieldName("stage");
            json.writeArray(numbers, 0, numbers.length);
        }
    }

    private void writeQueues(JsonGenerator json) throws IOException {
        queues = run.queues();
        if (!queues.isEmpty()) {
            json.writeObjectFieldStart("queues");
            for (Map.Entry<String, Integer> queue : queues.entrySet()) {
                json.writeNumberField(queue.getKey(), queue.getValue());
            }
            json.writeEndObject();
        }
    }

    /**
     * Returns the cancelled tasks whose stack traces should be logged. The set is empty if the run stopped because it had enough results.
     */
    private Set<RecordedTask> explained() {
        boolean isSatisfied = run.summary().filter(summary -> summary.end() == End.SATISFIED).isPresent();
        return ended.stream()
                .filter(task -> task.cancellation() != null && !isSatisfied)
                .sorted(Comparator.comparingLong(RecordedTask::nanos).reversed())
                .limit(MAX_EXPLAINED)
                .collect(Collectors.toSet());
    }

    private void writeCause(Cause cause) {
        write(json -> {
            json.writeNumberField("cause", cause.number());
            json.writeStringField("kind", cause.kind());
            json.writeStringField("text", cause.message());
            json.writeStringField("detail", cause.detail());
            if (!cause.pattern().equals(cause.message())) {
                json.writeStringField("pattern", cause.pattern());
            }
        });
    }

    /** Writes the pending batch and, if the run has finished, its outcome. */
    void end(long now) {
        merger.finish();
        boolean needsTotal = run.summary().filter(summary -> summary.notStarted().isEmpty()).isPresent() && run.total().count() != total;
        if (hasTasks() || needsTotal) {
            writeTasks(now);
        }
        pipeline.takeNewSamples().forEach(this::write);
        run.summary().ifPresent(summary -> write(json -> writeSummary(json, summary)));
        lines.end(run.run().id());
    }

    private void writeSummary(JsonGenerator json, Summary summary) throws IOException {
        json.writeNumberField("end", micros.applyAsLong(run.start() + summary.elapsed().toNanos()));
        writeTotals(json);
        json.writeStringField("outcome", run.outcome());
        if (run.cause().isPresent()) {
            json.writeStringField("cause", run.cause().get());
        }
        json.writeNumberField("succeeded", summary.succeeded());
        json.writeNumberField("failed", summary.failed());
        json.writeNumberField("cancelled", summary.cancelled());
        if (summary.notStarted().isPresent()) {
            json.writeNumberField("notStarted", summary.notStarted().getAsLong());
        }
    }
}
