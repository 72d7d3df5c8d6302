package dev.braid.cli.view;

import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.view.StoredJobs.Line;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.RunLog;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.TimeUnit;

/**
 * Sorts the lines of {@code --jsonl} output into runs, and replays them. Several runs may have been appended to the same file, even
 * concurrently. In the output of earlier versions, only a repeated job number shows that another run has started.
 */
public final class StoredRuns {

    /** How many runs can wait for further lines. If there are more, the one that has waited longest is ended. */
    private static final int MAX_OPEN_RUNS = 100;

    private final StoredJobs jobs;
    private final Optional<Line> first;

    /** The runs that may have further lines, keyed by job log or else by start time, least recently used first. */
    private final SequencedMap<String, ReplayedRun> open = new LinkedHashMap<>();

    /**
     * Starts reading.
     *
     * @param text the JSON lines, encoded in UTF-8
     * @throws IOException if the input cannot be read or is not {@code --jsonl} output
     */
    public StoredRuns(InputStream text) throws IOException {
        this.jobs = new StoredJobs(text);
        this.first = jobs.next();
    }

    /** Returns true if there are no jobs. */
    public boolean isEmpty() {
        return first.isEmpty();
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
     * Reads the jobs, and writes the event log of their runs. If there are no jobs, writes one empty run.
     *
     * @param scratch holds the failed jobs of runs that may be resumed further on
     * @throws IOException if the input cannot be read
     */
    public void writeTo(LineSink sink, ScratchSpace scratch) throws IOException {
        long epoch = first.map(line -> line.job().queued()).orElseGet(() -> TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis()));
        var log = new RunLog(sink, Duration.ZERO, TimeUnit.NANOSECONDS.toMillis(epoch), () -> epoch);
        long lastId = 0;
        for (Optional<Line> next = first; next.isPresent(); next = jobs.next()) {
            StoredJob job = next.get().job();
            StoredRunFields fields = next.get().run();
            String key = fields.jobLog().isEmpty() ? Long.toString(fields.start()) : fields.jobLog();
            ReplayedRun run = open.get(key);
            if (run == null || !run.includes(job, fields)) {
                end(key);
                run = new ReplayedRun(++lastId, fields, job.queued(), sink, log, scratch);
            }
            open.putLast(key, run);
            run.add(job, fields);
            if (run.isWhole()) {
                end(key);
            } else if (open.size() > MAX_OPEN_RUNS) {
                end(open.firstEntry().getKey());
            }
        }
        for (ReplayedRun run : open.values()) {
            run.end();
        }
        if (first.isEmpty()) {
            new ReplayedRun(1, new StoredRunFields(), epoch, sink, log, scratch).end();
        }
    }

    private void end(String key) throws IOException {
        ReplayedRun run = open.remove(key);
        if (run != null) {
            run.end();
        }
    }
}
