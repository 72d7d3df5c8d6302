package dev.braid.cli.report;

import com.fasterxml.jackson.core.JsonGenerator;
import dev.braid.Observer.End;
import dev.braid.cli.input.Input;
import dev.braid.cli.text.Bytes;
import dev.braid.cli.text.Invocation;
import dev.braid.view.internal.model.RecordedRun;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Adds what is known about the whole run to its JSON lines. There can be no final summary line, because every line must be a job, and no
 * line may wait to find out whether it is the last. So the first line that can tell the number of jobs does, and a reader that finds that
 * many lines knows that the run has completed. Thread-safe.
 */
public final class RunFields {

    /**
     * The job log of a run.
     *
     * @param path the absolute path, which links a run to the runs that resume it
     * @param isResumed whether this run continues an existing log
     */
    public record Log(Bytes path, boolean isResumed) {}

    private record Stop(End end, String reason, Instant time) {}

    private final String start = Instant.now().toString();
    private final Invocation invocation;
    private final Optional<Log> log;
    private final Input input;
    private final EarlierJobs earlier;

    // Each is set by the thread that writes the fields. They have a value in only one line, because they can be as long as the input.
    private final AtomicBoolean hasWrittenCommand = new AtomicBoolean();
    private final AtomicBoolean hasWrittenCount = new AtomicBoolean();

    /** Set by the run's thread once the run has been stopped, and cleared by the thread that writes it. */
    private final AtomicReference<@Nullable Stop> stop = new AtomicReference<>();

    public RunFields(Invocation invocation, Optional<Log> log, Input input, EarlierJobs earlier) {
        this.invocation = invocation;
        this.log = log;
        this.input = input;
        this.earlier = earlier;
    }

    /** Records that the run was stopped, which the next line will report. */
    public void stopped(End end, String reason) {
        stop.set(new Stop(end, reason, Instant.now()));
    }

    /** Writes the fields of a line that is being printed. */
    void writePrinted(JsonGenerator json) throws IOException {
        write(json, hasWrittenCommand.getAndSet(true) ? null : invocation.commandLine());
    }

    /** Writes the fields of a line that is being saved for later, and therefore cannot be the first one printed. */
    void writeSaved(JsonGenerator json) throws IOException {
        write(json, null);
    }

    private void write(JsonGenerator json, @Nullable String command) throws IOException {
        json.writeStringField("run_command", command);
        json.writeStringField("run_start", start);
        if (log.isPresent()) {
            json.writeStringField("joblog", log.get().path().text());
            json.writeBooleanField("resumed", log.get().isResumed());
        }
        OptionalLong all = input.exactCount();
        if (all.isPresent() && !hasWrittenCount.getAndSet(true)) {
            writeCounts(json, all.getAsLong());
        } else {
            writeNullCounts(json);
        }
        Stop stopped = stop.getAndSet(null);
        json.writeStringField("run_outcome", stopped == null ? null : RecordedRun.outcomeOf(stopped.end()));
        json.writeStringField("run_stop_reason", stopped == null ? null : stopped.reason());
        json.writeStringField("run_stop_time", stopped == null ? null : stopped.time().toString());
    }

    private void writeCounts(JsonGenerator json, long all) throws IOException {
        json.writeNumberField("run_jobs", all - earlier.succeeded() - earlier.failed());
        if (log.isPresent()) {
            long[] failed = earlier.failedNumbers();
            json.writeNumberField("earlier_ok", earlier.succeeded());
            json.writeFieldName("earlier_failed");
            json.writeArray(failed, 0, failed.length);
        }
    }

    /** The fields are not simply omitted, because some tools infer a schema from the first lines and reject any other field. */
    private void writeNullCounts(JsonGenerator json) throws IOException {
        json.writeNullField("run_jobs");
        if (log.isPresent()) {
            json.writeNullField("earlier_ok");
            json.writeNullField("earlier_failed");
        }
    }
}
