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
 * Runs that {@code --jsonl} has printed, to be shown as if they happened again. Each line is passed on as soon as it is read, because there may be
 * more of them than fit into the memory. A line whose number has been there before begins another run, because a file may have been appended to.
 */
public final class StoredRuns {

    /** The command may have been killed, and then has not printed all lines. */
    private static final String SOURCE = "inferred from its --jsonl output";

    private final StoredJobs jobs;

    /** The line to be shown next; empty at the end. */
    private Optional<StoredJob> next;

    /** The time of the log: the latest end so far in the current run. */
    private long now;

    /**
     * Begins to read.
     *
     * @param text in UTF-8
     * @throws IOException if it cannot be read, or is something else; the message says what
     */
    public StoredRuns(InputStream text) throws IOException {
        this.jobs = new StoredJobs(text);
        this.next = jobs.next();
    }

    /** Returns whether there is no further line. */
    public boolean isEmpty() {
        return next.isEmpty();
    }

    /** Returns whether the last line was incomplete, and is left out. Known at the end. */
    public boolean isCutOff() {
        return jobs.isCutOff();
    }

    /** Returns how many other lines are none of a run, and are left out. Known at the end. */
    public long leftOut() {
        return jobs.leftOut();
    }

    /**
     * Reads the rest, and writes the log of the runs; without any line, that of an empty run.
     *
     * @throws IOException if the rest cannot be read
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
