package dev.braid.cli.view;

import dev.braid.Observer.Run;
import dev.braid.cli.output.ScratchSpace;
import dev.braid.cli.view.StoredRunFields.Ending;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.model.Replay;
import dev.braid.view.internal.model.TaskTotal;
import java.io.IOException;
import java.time.Duration;
import java.util.NavigableMap;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * Replays a run together with the runs that resume it, so that each job appears once, in its final state. Each execution of
 * {@code braid run} is called a pass here. The last pass determines the outcome.
 *
 * <p>A success is final, so it is forwarded as soon as it is read. If there is a job log, any other job is deferred to the end, because a
 * later pass may run it again. A pass also prints the lines that the one before left in {@code FILE.waiting}, so passes can overlap.
 */
final class ReplayedRun {

    private final long id;
    private final LineSink sink;
    private final Replay replay;
    private final DeferredJobs deferred;
    private final long begin;

    /** The earliest start time that a pass of this run can have. */
    private final long firstStart;

    /** The numbers of the jobs that each pass has started, keyed by the start time of the pass. */
    private final NavigableMap<Long, NumberSet> started = new TreeMap<>();

    private final NumberSet succeeded = new NumberSet();
    private Pass last;
    private String firstJob = "";
    private long failed;
    private long cancelled;
    private long withdrawn;

    /** How many jobs succeeded but were not logged, and then failed in a later pass. */
    private long relapsed;

    /** The replay clock, which is the latest finish time so far. */
    private long now;

    /** The lines of one pass. */
    private static final class Pass {

        final StoredRunFields fields;
        final NumberSet listed = new NumberSet();
        final NumberSet skipped = new NumberSet();
        long succeeded;
        boolean hasCancelled;

        Pass(StoredRunFields fields) {
            this.fields = fields;
        }

        void add(StoredJob job, StoredRunFields more) {
            fields.addAll(more);
            if (listed.add(job.number()) && job.isSuccess()) {
                succeeded++;
            }
            if (!job.hasStarted()) {
                skipped.add(job.number());
            }
            hasCancelled |= job.isCancelled();
        }

        boolean hasAllLines() {
            return fields.jobs().equals(OptionalLong.of(listed.size()));
        }

        Ending ending() {
            if (fields.stop().isPresent()) {
                return fields.stop().get();
            }
            if (hasCancelled || skipped.size() > 0) {
                return new Ending("stopped", "the JSON lines do not say why");
            }
            if (hasAllLines()) {
                return new Ending("completed", "");
            }
            return new Ending("unknown", fields.jobs().isPresent()
                    ? "the JSON lines list " + listed.size() + " of " + fields.jobs().getAsLong() + " jobs"
                    : "the JSON lines do not say how many jobs there were");
        }
    }

    /**
     * Starts the replay.
     *
     * @param first the fields of the first line
     * @param begin when the first job was read
     */
    ReplayedRun(long id, StoredRunFields first, long begin, LineSink sink, RunLog log, ScratchSpace scratch) {
        this.id = id;
        this.sink = sink;
        this.deferred = new DeferredJobs(scratch);
        this.begin = begin;
        this.now = begin;
        this.firstStart = first.isResumed() ? Long.MIN_VALUE : first.start();
        this.last = new Pass(first);
        var run = new Run(id, RecordingTrace.NAME, OptionalInt.empty(), OptionalLong.empty());
        this.replay = new Replay(log.withClock(() -> now), run, begin);
    }

    /** Returns whether a line with the same job log, or else with the same start time, belongs to this run. */
    boolean includes(StoredJob job, StoredRunFields fields) {
        if (!isResumable()) {
            return !last.listed.contains(job.number());
        }
        return fields.start() > last.fields.start() ? fields.isResumed() : fields.start() >= firstStart;
    }

    private boolean isResumable() {
        return !last.fields.jobLog().isEmpty();
    }

    void add(StoredJob job, StoredRunFields fields) throws IOException {
        if (fields.start() > last.fields.start()) {
            last = new Pass(fields);
        }
        if (fields.start() == last.fields.start()) {
            last.add(job, fields);
        }
        if (!job.hasStarted() || !started.computeIfAbsent(fields.start(), _ -> new NumberSet()).add(job.number())) {
            return;
        }
        firstJob = firstJob.isEmpty() ? fields.jobCommand() : firstJob;
        if (job.isSuccess()) {
            if (succeeded.add(job.number())) {
                forward(job);
            }
        } else if (isResumable()) {
            deferred.add(job);
        } else {
            forward(job);
        }
    }

    private void forward(StoredJob job) {
        now = Math.max(now, job.end());
        failed += job.isSuccess() || job.isCancelled() ? 0 : 1;
        cancelled += job.isCancelled() ? 1 : 0;
        replay.addEnded(job.number(), job.text(), job.member(), job.slot() - 1, job.start(), job.result(), job.duration());
    }

    /** Returns whether no further line can belong to this run. */
    boolean isWhole() {
        return !isResumable() && last.hasAllLines();
    }

    /** Forwards the remaining jobs and the outcome. */
    void end() throws IOException {
        NumberSet unsuccessful = forwardUnsuccessful();
        if (!last.fields.command().isEmpty()) {
            CommandView.write(sink, id, "command", last.fields.command());
        } else if (!firstJob.isEmpty()) {
            CommandView.write(sink, id, "firstJob", firstJob);
        }
        CommandView.writeCount(sink, id, EarlierSuccesses.FIELD, last.fields.earlierOk() - earlierSuccesses());
        CommandView.writeCount(sink, id, "withdrawn", withdrawn);
        long notStarted = last.skipped.stream().filter(number -> !succeeded.contains(number) && !unsuccessful.contains(number)).count();
        Ending ending = last.ending();
        var counts = new Replay.Counts(succeeded.size() - relapsed, failed, cancelled, new TaskTotal(notStarted, last.hasAllLines()));
        now = Math.max(now, last.fields.stopTime());
        replay.end(ending.outcome(), ending.reason(), counts, Duration.ofNanos(now - begin));
    }

    /** Returns how many of the listed jobs succeeded before the last pass. */
    private long earlierSuccesses() {
        return succeeded.size() - last.succeeded;
    }

    /** Forwards the jobs that are still failed or cancelled after the last pass, and returns their numbers. */
    private NumberSet forwardUnsuccessful() throws IOException {
        var stillFailed = new NumberSet();
        var forwarded = new NumberSet();
        last.fields.earlierFailed().forEach(stillFailed::add);
        deferred.drain(job -> {
            boolean hasSucceeded = succeeded.contains(job.number());
            if (isSuperseded(job) || (hasSucceeded && job.isCancelled())) {
                return;
            }
            if (isWithdrawn(job.number(), stillFailed)) {
                withdrawn++;
            } else {
                relapsed += hasSucceeded ? 1 : 0;
                forwarded.add(job.number());
                forward(job);
            }
        });
        last.fields.earlierFailed().filter(forwarded::add).forEach(number -> { // their lines are in another file
            failed++;
            replay.addEnded(number, "job " + number, "", 0, now, EarlierFailure.of("failure", ""), Duration.ZERO);
        });
        return forwarded;
    }

    /** Returns whether a later pass has run the job again, or was meant to because the job was cancelled. */
    private boolean isSuperseded(StoredJob job) {
        return (job.isCancelled() && job.runStart() < last.fields.start())
                || started.tailMap(job.runStart(), false).values().stream().anyMatch(later -> later.contains(job.number()));
    }

    /**
     * Returns whether a failed job's line has been repaired or removed. That is known if the last pass accounts for all its input, and that
     * input lacks the job but has the earlier successes. Without them it is another list, which says nothing about the job.
     */
    private boolean isWithdrawn(long number, NumberSet stillFailed) {
        return last.hasAllLines() && !last.listed.contains(number) && !stillFailed.contains(number)
                && last.fields.earlierOk() >= earlierSuccesses();
    }
}
