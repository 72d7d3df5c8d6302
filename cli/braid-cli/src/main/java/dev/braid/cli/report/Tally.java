package dev.braid.cli.report;

import dev.braid.cli.input.Input;
import dev.braid.cli.input.Job;
import dev.braid.cli.task.JobOutcome;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts lines by outcome. Safe for use by many threads. */
public final class Tally {

    private static final int MAX_NAMED = 5;

    /** More than {@link #MAX_NAMED}, because retried lines are removed again. */
    private static final int MAX_KEPT = 1_000;

    /** A consistent snapshot. */
    record Counts(long started, Map<JobOutcome, Long> byOutcome) {

        long of(JobOutcome outcome) {
            return byOutcome.getOrDefault(outcome, 0L);
        }

        long ended() {
            return byOutcome.values().stream().mapToLong(Long::longValue).sum();
        }

        long failed() {
            return of(JobOutcome.FAILED) + of(JobOutcome.TIMEOUT);
        }

        long running() {
            return started - ended();
        }
    }

    // All guarded by this.
    private long started;
    private long endedInputs;
    private final Map<JobOutcome, Long> byOutcome = new EnumMap<>(JobOutcome.class);
    private final NavigableMap<Long, String> failedJobs = new TreeMap<>(); // descriptions, because a job's inputs may be large
    private final Map<String, Long> failuresByMember = new TreeMap<>();

    public synchronized void countStarted() {
        started++;
    }

    /** Counts a finished line; {@code member} is empty unless it ran on a cluster. */
    public synchronized void countEnded(Job job, JobOutcome outcome, String member) {
        byOutcome.merge(outcome, 1L, Long::sum);
        endedInputs += job.inputCount();
        countAtMember(outcome, member, 1);
        if (outcome.isFailure() && failedJobs.size() < MAX_KEPT) {
            failedJobs.put(job.number(), job.toShortString());
        }
    }

    /** Takes back {@link #countStarted} for a line that was not started after all. */
    public synchronized void uncountStarted() {
        started--;
    }

    /** Takes back {@link #countEnded} for a line that is retried. */
    public synchronized void uncountEnded(Job job, JobOutcome outcome, String member) {
        byOutcome.merge(outcome, -1L, Long::sum);
        endedInputs -= job.inputCount();
        countAtMember(outcome, member, -1);
        failedJobs.remove(job.number());
    }

    private void countAtMember(JobOutcome outcome, String member, long change) {
        if (outcome.isFailure() && !member.isEmpty()) {
            failuresByMember.merge(member, change, Long::sum);
            failuresByMember.remove(member, 0L);
        }
    }

    /** Returns the number of inputs in the jobs that have finished. */
    public synchronized long endedInputs() {
        return endedInputs;
    }

    public synchronized boolean hasStartedAll(Input input) {
        return input.isCountFinal() && started == input.jobCount();
    }

    /** Returns whether no task is running. */
    public boolean isIdle() {
        return counts().running() == 0;
    }

    synchronized Counts counts() {
        return new Counts(started, new EnumMap<>(byOutcome));
    }

    /** Returns whether any line has failed. */
    public boolean hasFailures() {
        return counts().failed() > 0;
    }

    /** Returns the members with the most failures, as in {@code 9 at 10.0.0.5:5701, 1 at 10.0.0.6:5701}; empty if there are none. */
    synchronized String failuresByMember() {
        return failuresByMember.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .limit(MAX_NAMED)
                .map(member -> member.getValue() + " at " + member.getKey())
                .collect(Collectors.joining(", ", "", failuresByMember.size() > MAX_NAMED ? ", …" : ""));
    }

    /** Returns the first failed lines, as in {@code lines 4 ("d"), 17 ("q") and 80 ("x")}. */
    synchronized String failedJobs() {
        long others = counts().failed() - Math.min(MAX_NAMED, failedJobs.size());
        if (counts().failed() == 1) {
            return failedJobs.firstEntry().getValue();
        }
        List<String> named = failedJobs.values().stream().limit(MAX_NAMED).map(line -> line.replaceFirst("lines? ", "")).toList();
        List<String> all = others > 0 ? Stream.concat(named.stream(), Stream.of(others + " more")).toList() : named;
        return "lines " + all.stream().limit(all.size() - 1L).collect(Collectors.joining(", ")) + " and " + all.getLast();
    }
}
