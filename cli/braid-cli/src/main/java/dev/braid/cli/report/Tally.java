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

/** Counts jobs by outcome. Thread-safe. */
public final class Tally {

    private static final int MAX_NAMED = 5;

    /** The maximum number of failed jobs to remember. Exceeds {@link #MAX_NAMED} because a job is removed when it is retried. */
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
    // Holds descriptions instead of jobs, because a job's inputs may be large.
    private final NavigableMap<Long, String> failedJobs = new TreeMap<>();
    private final Map<String, Long> failuresByMember = new TreeMap<>();

    public synchronized void countStarted() {
        started++;
    }

    /** Counts a finished job. {@code member} is empty unless the job ran on a cluster. */
    public synchronized void countEnded(Job job, JobOutcome outcome, String member) {
        byOutcome.merge(outcome, 1L, Long::sum);
        endedInputs += job.inputCount();
        countAtMember(outcome, member, 1);
        if (outcome.isFailure() && failedJobs.size() < MAX_KEPT) {
            failedJobs.put(job.position(), job.toShortString());
        }
    }

    /** Undoes {@link #countStarted} for a job that was not started after all. */
    public synchronized void uncountStarted() {
        started--;
    }

    /** Undoes {@link #countEnded} for a job that is being retried. */
    public synchronized void uncountEnded(Job job, JobOutcome outcome, String member) {
        byOutcome.merge(outcome, -1L, Long::sum);
        endedInputs -= job.inputCount();
        countAtMember(outcome, member, -1);
        failedJobs.remove(job.position());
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

    /** Returns true if no job is running. */
    public boolean isIdle() {
        return counts().running() == 0;
    }

    synchronized Counts counts() {
        return new Counts(started, new EnumMap<>(byOutcome));
    }

    /** Returns whether any job has failed. */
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

    /** Lists the first few failed jobs, as in {@code lines 4 ("d"), 17 ("q") and 80 ("x")}. */
    synchronized String failedJobs() {
        long others = counts().failed() - Math.min(MAX_NAMED, failedJobs.size());
        if (counts().failed() == 1) {
            return failedJobs.firstEntry().getValue();
        }
        List<String> named = failedJobs.values().stream().limit(MAX_NAMED).map(job -> job.replaceFirst("lines? ", "")).toList();
        List<String> all = others > 0 ? Stream.concat(named.stream(), Stream.of(others + " more")).toList() : named;
        return "lines " + all.stream().limit(all.size() - 1L).collect(Collectors.joining(", ")) + " and " + all.getLast();
    }
}
