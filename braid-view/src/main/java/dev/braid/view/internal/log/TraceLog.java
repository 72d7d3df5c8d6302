package dev.braid.view.internal.log;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.braid.view.internal.model.EndCounts;
import dev.braid.view.internal.model.FailedElements;
import dev.braid.view.internal.model.FailureText;
import dev.braid.view.internal.model.RecordedAttempt;
import dev.braid.view.internal.model.RecordedRun;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.RunView;
import dev.braid.view.internal.model.TaskBlock;
import dev.braid.view.internal.model.TaskEnd;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes runs in the trace event format that Perfetto, Chrome and speedscope read. Each run appears as a process, and each lane as a
 * thread.
 */
public final class TraceLog implements RunView {

    /** The offset of the thread IDs for hedges. A hedge needs a separate trace thread because it overlaps the first attempt. */
    private static final int FIRST_HEDGE_THREAD = 1_000_000;

    private static final long NANOS_PER_MICRO = 1_000;

    private final LineSink events;

    /** The reading of the recorder's clock at the start of the trace. */
    private final long epoch;

    /** The buffer for the current event. Every task produces an event, and a JSON generator would be several times slower. */
    private final StringBuilder event = new StringBuilder();

    /** The trace threads whose names have been written, keyed by run ID. */
    private final Map<Long, Set<Integer>> namedThreads = new HashMap<>();

    /**
     * Starts a trace.
     *
     * @param epoch the reading of the recorder's clock that timestamps are relative to
     */
    public TraceLog(LineSink events, long epoch) {
        this.events = events;
        this.epoch = epoch;
    }

    @Override
    public void begin(RecordedRun run) {
        namedThreads.put(run.run().id(), new HashSet<>());
        writeName("process_name", run, 0, run.run().name());
    }

    private void writeName(String kind, RecordedRun run, int thread, String name) {
        beginEvent("M", kind, run, thread);
        event.append(",\"args\":{");
        appendField("name", name);
        endEvent(run);
    }

    @Override
    public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {
        for (RecordedTask task : ended) {
            int thread = task.lane() + 1;
            String name = task.label();
            nameThread(run, thread);
            beginEvent("X", name, run, thread);
            appendSpan("task", task.start(), task.nanos());
            event.append("\"index\":").append(task.index()).append(',');
            appendEnd(task.end(), task.failure());
            if (!task.member().isEmpty()) {
                event.append(',');
                appendField("member", task.member());
            }
            endEvent(run);
            writeAttempts(task, thread, name);
        }
    }

    @Override
    public void dropped(RecordedRun run, TaskBlock tasks) {
        EndCounts counts = tasks.counts();
        beginEvent("i", counts.total() + " tasks were dropped from this trace because writing it stalled", run, 0);
        event.append(",\"cat\":\"dropped\",\"s\":\"p\",\"ts\":").append(micros(tasks.start())).append(",\"args\":{");
        event.append("\"succeeded\":").append(counts.of(TaskEnd.SUCCEEDED));
        event.append(",\"exhausted\":").append(counts.of(TaskEnd.EXHAUSTED));
        event.append(",\"failed\":").append(counts.of(TaskEnd.FAILED));
        event.append(",\"cancelled\":").append(counts.of(TaskEnd.CANCELLED));
        endEvent(run);
    }

    private void nameThread(RecordedRun run, int thread) {
        if (Objects.requireNonNull(namedThreads.get(run.run().id())).add(thread)) {
            writeName("thread_name", run, thread, thread > FIRST_HEDGE_THREAD ? "lane " + (thread - FIRST_HEDGE_THREAD) + ", hedges" : "lane " + thread);
        }
    }

    private void writeAttempts(RecordedTask task, int thread, String name) {
        List<RecordedAttempt> attempts = task.attempts();
        for (int i = 0; i < attempts.size() && attempts.size() > 1; i++) {
            RecordedAttempt attempt = attempts.get(i);
            int own = attempt.isHedge() ? FIRST_HEDGE_THREAD + thread : thread;
            nameThread(task.run(), own);
            beginEvent("X", name + ", attempt " + (i + 1), task.run(), own);
            appendSpan("attempt", attempt.start(), attempt.nanos());
            appendEnd(attempt.end(), attempt.failure());
            endEvent(task.run());
        }
    }

    private void beginEvent(String phase, String name, RecordedRun run, int thread) {
        event.setLength(0);
        event.append("{\"ph\":\"").append(phase).append("\",");
        appendField("name", name);
        event.append(",\"pid\":").append(run.run().id()).append(",\"tid\":").append(thread);
    }

    /** Appends the fields of a span and opens its {@code args} object. */
    private void appendSpan(String category, long start, long nanos) {
        event.append(",\"cat\":\"").append(category).append("\",\"ts\":").append(micros(start));
        event.append(",\"dur\":").append(micros(start + nanos) - micros(start)).append(",\"args\":{");
    }

    /** Converts a time to whole microseconds. With fractions, rounding errors in a trace viewer could make adjacent events overlap. */
    private long micros(long time) {
        return (time - epoch) / NANOS_PER_MICRO;
    }

    private void appendEnd(TaskEnd end, @Nullable Throwable failure) {
        event.append(switch (end) {
            case SUCCEEDED -> "\"outcome\":\"succeeded\"";
            case EXHAUSTED -> "\"outcome\":\"exhausted\"";
            case FAILED -> "\"outcome\":\"failed\"";
            case CANCELLED -> "\"outcome\":\"cancelled\"";
        });
        if (failure != null) {
            event.append(',');
            appendField("failure", FailureText.describe(failure));
        }
    }

    private void appendField(String name, String text) {
        event.append('"').append(name).append("\":\"");
        JsonStringEncoder.getInstance().quoteAsString(text, event);
        event.append('"');
    }

    private void endEvent(RecordedRun run) {
        events.add(run.run().id(), event.append("}}").toString());
    }

    @Override
    public void end(RecordedRun run) {
        run.failedElements().counts().forEach((group, count) -> writeFailedElements(run, group, count));
        namedThreads.remove(run.run().id());
        events.end(run.run().id());
    }

    private void writeFailedElements(RecordedRun run, FailedElements.Group group, long count) {
        String what = group.end() == TaskEnd.EXHAUSTED ? " with retries exhausted" : " failed";
        beginEvent("i", count + (count == 1 ? " element" : " elements") + what + " in stage " + group.stage(), run, 0);
        event.append(",\"cat\":\"failed\",\"s\":\"p\",\"ts\":").append(micros(run.start())).append(",\"args\":{");
        appendField("failure", group.kind());
        endEvent(run);
    }

    @Override
    public void flush() {
        events.flush();
    }
}
