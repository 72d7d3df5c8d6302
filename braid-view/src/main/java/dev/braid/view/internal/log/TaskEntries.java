package dev.braid.view.internal.log;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.view.internal.log.FailureCauses.Cause;
import dev.braid.view.internal.log.FailureCauses.Failure;
import dev.braid.view.internal.model.FailureDetails;
import dev.braid.view.internal.model.QueueWait;
import dev.braid.view.internal.model.RecordedAttempt;
import dev.braid.view.internal.model.RecordedTask;
import dev.braid.view.internal.model.TaskBlock;
import dev.braid.view.internal.model.TaskEnd;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes tasks as JSON arrays, which take a third of the space of objects. Names are prefix-compressed: a name that shares a prefix with
 * the previous name in the list is written as {@code [prefix length, suffix]}.
 */
final class TaskEntries {

    /** The shortest prefix that is worth compressing. */
    private static final int MIN_SHARED = 6;

    /** The outcome code of an attempt that is still running. */
    private static final int RUNNING = 3;

    private static final long NANOS_PER_MICRO = 1_000;
    private static final long MIN_WAIT_NANOS = 1_000_000;

    private final LongUnaryOperator micros;
    private final FailureCauses causes;
    private final DetailBudget details;
    private String lastName = "";
    private String lastReason = "";

    /** @param micros converts a reading of the recorder's clock to a log timestamp */
    TaskEntries(LongUnaryOperator micros, FailureCauses causes, DetailBudget details) {
        this.micros = micros;
        this.causes = causes;
        this.details = details;
    }

    void writeRunning(JsonGenerator json, List<RecordedTask> tasks) throws IOException {
        if (tasks.isEmpty()) {
            return;
        }
        lastName = "";
        json.writeArrayFieldStart("running");
        for (RecordedTask task : tasks) {
            writeStart(json, task);
            writeName(json, task.name(), !task.key().isEmpty());
            if (!task.key().isEmpty()) {
                json.writeStartObject();
                json.writeStringField("key", task.key());
                json.writeEndObject();
            }
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    /** @param isNeeded whether more array elements follow, in which case even an empty name must be written */
    private void writeName(JsonGenerator json, String name, boolean isNeeded) throws IOException {
        if (isNeeded || !name.isEmpty()) {
            writeShortened(json, name, lastName);
        }
        lastName = name;
    }

    private static void writeShortened(JsonGenerator json, String text, String previous) throws IOException {
        int shared = sharedLength(text, previous);
        if (shared >= MIN_SHARED) {
            json.writeStartArray();
            json.writeNumber(shared);
            json.writeString(text.substring(shared));
            json.writeEndArray();
        } else {
            json.writeString(text);
        }
    }

    private static int sharedLength(String name, String other) {
        int shared = 0;
        int maxShared = Math.min(name.length(), other.length());
        while (shared < maxShared && name.charAt(shared) == other.charAt(shared)) {
            shared++;
        }
        return shared > 0 && Character.isHighSurrogate(name.charAt(shared - 1)) ? shared - 1 : shared; // do not split a surrogate pair
    }

    private void writeStart(JsonGenerator json, RecordedTask task) throws IOException {
        json.writeStartArray();
        json.writeNumber(task.index());
        json.writeNumber(task.lane());
        json.writeNumber(micros.applyAsLong(task.start()));
    }

    /** @param explained the cancelled tasks whose stack traces should be written */
    void writeEnded(JsonGenerator json, List<RecordedTask> tasks, Map<RecordedTask, Failure> failures, Set<RecordedTask> explained)
            throws IOException {
        if (tasks.isEmpty()) {
            return;
        }
        lastName = "";
        lastReason = "";
        json.writeArrayFieldStart("ended");
        for (RecordedTask task : tasks) {
            writeStart(json, task);
            json.writeNumber(task.nanos() / NANOS_PER_MICRO);
            writeEnd(json, task.end());
            writeRest(json, task, failures.get(task), explained.contains(task) ? task.cancellation() : null);
            json.writeEndArray();
        }
        json.writeEndArray();
    }

    private static void writeEnd(JsonGenerator json, TaskEnd end) throws IOException {
        json.writeNumber(
                switch (end) {
                    case SUCCEEDED, EXHAUSTED -> 0;
                    case FAILED -> 1;
                    case CANCELLED -> 2;
                });
    }

    /** Writes the task's name and optional fields. */
    private void writeRest(JsonGenerator json, RecordedTask task, @Nullable Failure failure, @Nullable Throwable cancellation)
            throws IOException {
        List<RecordedAttempt> attempts = task.attempts();
        long waited = task.waitedNanos() < MIN_WAIT_NANOS ? 0 : task.waitedNanos() / NANOS_PER_MICRO;
        // A single attempt tells nothing new, unless it failed and the task was cancelled before the retry.
        boolean hasAttempts = attempts.size() > 1
                || (task.end() == TaskEnd.CANCELLED && !attempts.isEmpty() && attempts.getFirst().end() == TaskEnd.FAILED);
        boolean hasMore = failure != null || cancellation != null || waited > 0 || hasAttempts
                || !task.member().isEmpty() || !task.key().isEmpty();
        writeName(json, task.name(), hasMore);
        if (!hasMore) {
            return;
        }
        json.writeStartObject();
        if (failure != null) {
            writeFailure(json, failure, Objects.requireNonNull(task.failure()));
        }
        if (task.isEarlier()) {
            json.writeBooleanField("earlier", true);
        }
        if (task.end() == TaskEnd.EXHAUSTED) {
            json.writeBooleanField("exhausted", true);
        }
        if (cancellation != null) {
            writeIfAny(json, "detail", details.take(cancellation));
            writeCommand(json, cancellation);
        }
        if (waited > 0) {
            json.writeNumberField("waited", waited);
        }
        writeQueued(json, task.longestWait());
        if (hasAttempts) {
            json.writeArrayFieldStart("attempts");
            for (RecordedAttempt attempt : attempts) {
                writeAttempt(json, task, attempt);
            }
            json.writeEndArray();
        }
        writeIfAny(json, "member", task.member());
        writeIfAny(json, "key", task.key());
        json.writeEndObject();
    }

    private void writeQueued(JsonGenerator json, @Nullable QueueWait wait) throws IOException {
        if (wait != null && wait.nanos() >= MIN_WAIT_NANOS) {
            json.writeArrayFieldStart("queued");
            json.writeNumber(wait.nanos() / NANOS_PER_MICRO);
            writeShortened(json, wait.reason(), lastReason);
            json.writeEndArray();
            lastReason = wait.reason();
        }
    }

    private static void writeIfAny(JsonGenerator json, String field, String text) throws IOException {
        if (!text.isEmpty()) {
            json.writeStringField(field, text);
        }
    }

    /** Writes only the fields that differ from the first failure with the same cause. Stack traces are assumed to be identical. */
    private void writeFailure(JsonGenerator json, Failure failure, Throwable thrown) throws IOException {
        Cause cause = failure.cause();
        json.writeNumberField("cause", cause.number());
        if (!failure.message().equals(cause.message())) {
            json.writeStringField("text", failure.message());
        }
        if (!failure.isFirst() && thrown instanceof FailureDetails own && !own.detail().equals(cause.detail())) {
            json.writeStringField("detail", details.take(thrown));
        }
        writeCommand(json, thrown);
    }

    private static void writeCommand(JsonGenerator json, Throwable thrown) throws IOException {
        if (thrown instanceof FailureDetails own) {
            writeIfAny(json, "command", own.command());
        }
    }

    void writeAttempt(JsonGenerator json, RecordedTask task, RecordedAttempt attempt) throws IOException {
        json.writeStartArray();
        json.writeNumber(micros.applyAsLong(attempt.start()));
        json.writeNumber(attempt.nanos() / NANOS_PER_MICRO);
        writeEnd(json, attempt.end());
        json.writeNumber(attempt.isHedge() ? 1 : 0);
        Throwable thrown = attempt.failure();
        if (thrown != null) {
            Failure failure = causes.add(thrown, task.name());
            json.writeNumber(failure.cause().number());
            if (!failure.message().equals(failure.cause().message())) {
                json.writeString(failure.message());
            }
        }
        json.writeEndArray();
    }

    void writeRunningAttempt(JsonGenerator json, RecordedAttempt attempt) throws IOException {
        long[] numbers = {micros.applyAsLong(attempt.start()), 0, RUNNING, attempt.isHedge() ? 1 : 0};
        json.writeArray(numbers, 0, numbers.length);
    }

    void writeMerged(JsonGenerator json, MergedTasks merged) throws IOException {
        if (!merged.blocks().isEmpty()) {
            json.writeArrayFieldStart("blocks");
            for (TaskBlock block : merged.blocks()) {
                long[] numbers = {
                    block.lane(),
                    micros.applyAsLong(block.start()),
                    block.nanos() / NANOS_PER_MICRO,
                    block.counts().returned(),
                    block.counts().of(TaskEnd.FAILED),
                    block.counts().of(TaskEnd.CANCELLED),
                    block.busyNanos() / NANOS_PER_MICRO
                };
                json.writeArray(numbers, 0, numbers.length);
            }
            json.writeEndArray();
        }
        writeCounts(json, "times", merged.latencies().counts());
        writeCounts(json, "failures", merged.failures());
        if (!merged.attempts().isEmpty()) {
            long[] counts = merged.attempts().toArray();
            json.writeFieldName("retries");
            json.writeArray(counts, 0, counts.length);
        }
    }

    /** Writes the map as a flat array of alternating keys and counts. */
    private static void writeCounts(JsonGenerator json, String field, SortedMap<Integer, Long> counts) throws IOException {
        if (counts.isEmpty()) {
            return;
        }
        json.writeArrayFieldStart(field);
        for (Map.Entry<Integer, Long> count : counts.entrySet()) {
            json.writeNumber(count.getKey());
            json.writeNumber(count.getValue());
        }
        json.writeEndArray();
    }
}
