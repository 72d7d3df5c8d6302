package dev.braid.cli.view;

import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.cli.view.StoredJob.StoredProcess;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Replay;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Replays runs from {@code --jsonl} output. Each job is forwarded as soon as it is read, because the jobs may not all fit in memory.
 * Several runs may have been appended to the same file, so a repeated job number starts a new run.
 */
public final class StoredRuns {

    /** Tells the user that the run's outcome is only inferred, because the command may have been killed before it printed all jobs. */
    private static final String SOURCE = "inferred from its --jsonl output";

    private final StoredJobs jobs;

    /** The next job to replay, or empty at the end of the input. */
    private Optional<StoredJob> next;

    /** The replay clock, which is the latest finish time seen so far in the current run. */
    private long now;

    /**
     * Starts reading.
     *
     * @param text the JSON lines, encoded in UTF-8
     * @throws IOException if the input cannot be read or is not {@code --jsonl} output
     */
    public StoredRuns(InputStream text) throws IOException {
        this.jobs = new StoredJobs(text);
        this.next = jobs.next();
    }

    /** Returns true if there are no more jobs. */
    public boolean isEmpty() {
        return next.isEmpty();
    }

    /** Returns whether the last line was skipped because it was truncated. Valid once the whole input has been read. */
    public boolean isCutOff() {
        return jobs.isCutOff();
    }

    /** Returns the number of invalid lines skipped, not counting a truncated last line. Valid once the whole input has been read. */
    public long leftOut() {
        return jobs.leftOut();
    }

    /**
     * Reads the remaining jobs, and writes the event log of their runs. If there are no jobs, writes one empty run.
     *
     * @throws IOException if the input cannot be read
     */
    public void writeTo(LineSink sink) throws IOException {
        now = next.map(StoredJob::queued).orElseGet(() -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        var log = new RunLog(sink, Duration.ZERO, TimeUnit.NANOSECONDS.toMillis(now), () -> now);
        for (long id = 1; id == 1 || next.isPresent(); id++) {
            writeRun(id, log, sink);
        }
    }

    private void writeRun(long id, RunLog log, LineSink sink) throws IOException {
        long begin = next.map(StoredJob::queued).orElse(now);
        now = begin;
        var run = new Replay(log, new Run(id, RecordingTrace.NAME, OptionalInt.empty(), OptionalLong.empty()), begin);
        var numbers = new SeenNumbers();
        Map<String, Long> outcomes = new HashMap<>();
        String command = "";
        Optional<StoredProcess> firstJob = Optional.empty();
        for (; next.isPresent() && numbers.add(next.get().number()); next = jobs.next()) {
            StoredJob job = next.get();
            command = command.isEmpty() ? job.runCommand() : command;
            firstJob = firstJob.or(job::process);
            outcomes.merge(job.outcome(), 1L, Long::sum);
            job.process().ifPresentOrElse(process -> {
                now = Math.max(now, process.end());
                run.addEnded(
                        job.number(), job.text(), process.member(), process.slot() - 1,
                        process.start(), process.result(), process.duration());
            }, run::addNotStarted);
        }
        if (command.isEmpty()) {
            firstJob.ifPresent(job -> CommandView.write(sink, id, "firstJob", job.command().get()));
        } else {
            CommandView.write(sink, id, "command", command);
        }
        if (next.isEmpty() && isCutOff()) {
            run.breakOff();
        } else {
            run.end(summary(outcomes, Duration.ofNanos(now - begin)));
        }
    }

    private static Summary summary(Map<String, Long> outcomes, Duration elapsed) {
        long failed = outcomes.getOrDefault("failed", 0L) + outcomes.getOrDefault("timeout", 0L);
        long cancelled = outcomes.getOrDefault("cancelled", 0L);
        long skipped = outcomes.getOrDefault("skipped", 0L);
        End end = cancelled + skipped == 0 ? End.COMPLETED : failed > 0 ? End.FAILED : End.CANCELLED;
        return new Summary(
                outcomes.getOrDefault("ok", 0L), failed, cancelled, OptionalLong.of(skipped), elapsed, end, Optional.of(new StopReason(SOURCE)));
    }
}
