package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.StandardInput;
import dev.braid.cli.input.TruncatedInputException;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.Format;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.plan.RunOptions.JobRate;
import dev.braid.cli.plan.RunOptions.Pace;
import dev.braid.cli.process.SharedSignal;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.Tally;
import dev.braid.cli.run.MachineGate.GatedResult;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobResult;
import dev.braid.cli.task.JobRunner;
import dev.braid.cli.template.CommandForm;
import dev.braid.cli.trace.Trace;
import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the jobs as tasks of a {@link FanOut}, and prints their results. */
final class FanOutRun {

    /** The number of results that may be buffered behind a slow job. */
    private static final int WINDOW = 32_768;

    /**
     * A grace period long enough to disable {@link FanOut}'s warning about tasks that ignore cancellation. Processes are killed on
     * cancellation, so a task can linger only if the program that reads Braid's output is slow.
     */
    private static final Duration NO_WARNING = Duration.ofDays(10_000);

    private final RunOptions options;
    private final Pace pace;
    private final JobLimit jobs;
    private final CancellableContext context;
    private final Input input;
    private final JobRunner runner;
    private final Report report;
    private final RecordFiles files;
    private final Tally tally;
    private final Screen screen;
    private final Trace trace;
    private final HaltLimit limit;
    private final MachineGate gate;
    private final SharedSignal signal;
    private final AttemptCounter attemptCounter;

    /**
     * The positions of the jobs that are waiting to be printed. With ordered output, a job is added when it is taken from the input.
     * Otherwise, it is added when it finishes.
     */
    private final NavigableSet<Long> queue = new ConcurrentSkipListSet<>();

    /** The jobs that have been taken from the input but not yet started, keyed by position. */
    private final ConcurrentNavigableMap<Long, Job> claimed = new ConcurrentSkipListMap<>();

    /** The standard input of each job that may still need it for an attempt, keyed by position. */
    private final Map<Long, StandardInput> inputs = new ConcurrentHashMap<>();

    private final ResultBuffer unprinted = new ResultBuffer();

    /** Set by the thread that reaches a truncated record. It is thrown only after the earlier jobs have finished. */
    private volatile @Nullable TruncatedInputException truncation;

    /** @param context the context in which all jobs run; the halt policy may cancel it */
    FanOutRun(
            RunOptions options, JobLimit jobs, CancellableContext context, Input input, JobRunner runner, MachineGate gate,
            SharedSignal signal, Report report, RecordFiles files, Tally tally, Screen screen, Trace trace) {
        this.options = options;
        this.pace = options.pace();
        this.jobs = jobs;
        this.context = context;
        this.input = input;
        this.runner = runner;
        this.report = report;
        this.files = files;
        this.tally = tally;
        this.screen = screen;
        this.trace = trace;
        this.limit = new HaltLimit(options.halt(), input, context);
        this.gate = gate;
        this.signal = signal;
        this.attemptCounter = new AttemptCounter(pace.retries(), context, limit);
    }

    /**
     * Runs all jobs and prints their results, blocking until they have finished. If the run stops early, propagates the exception from
     * {@link FanOut}, and {@link #limit} provides the details of any failures.
     */
    void run() throws InterruptedException {
        FanOut policy = policy();
        Thread watch = gate.watch();
        try {
            context.run(() -> {
                if (isOrdered()) {
                    policy.collect(jobs(), this::runAttempt, Collector.of(() -> this, FanOutRun::print, (a, b) -> a));
                } else {
                    try (Stream<Optional<JobResult>> attempts = policy.stream(jobs(), this::runAttempt)) {
                        attempts.forEach(this::print);
                    }
                }
            });
        } finally {
            watch.interrupt();
        }
        if (truncation != null && !limit.isReached()) {
            throw truncation;
        }
    }

    private FanOut policy() {
        // A job that was stopped still returns a result, which says why.
        FanOut base = jobs.policy().keepingLateResults().withGrace(NO_WARNING).withWindow(window())
                .withTaskNames(_ -> null); // the command shows inputs itself, and its user could not follow a hint about withTaskNames
        FanOut policy = trace.observe(base, RunResult.timedOut(options.limits().run()).reason());
        // On a cluster, the members enforce the timeout instead, so that it excludes the wait for a slot.
        if (options.cluster().isEmpty()) {
            policy = options.limits().task().map(policy::withTaskTimeout).orElse(policy);
        }
        Optional<Rate> rate = pace.rate().map(JobRate::limit);
        if (!pace.retries().isNone() || pace.room().memory() > 0) {
            policy = policy.withRetry(retry());
            rate = rate.or(FanOutRun::unlimitedRate);
        }
        // Pause the rate limit instead of blocking the attempts, which would use up their timeouts and then start in a burst.
        rate.ifPresent(starts -> signal.onWait(starts::pause));
        return rate.map(policy::withRate).orElse(policy);
    }

    /** Returns a rate limit that delays attempts only while it is paused. */
    private static Optional<Rate> unlimitedRate() {
        return Optional.of(Rate.of(1, Duration.ofNanos(1)).burst(Integer.MAX_VALUE));
    }

    /**
     * Returns a retry policy that delegates the attempt limit and the backoff to {@link AttemptCounter}, because an attempt that
     * {@link MachineGate} cancels must not count.
     */
    private Retry retry() {
        return Retry.times(Integer.MAX_VALUE)
                .unless(Exception.class)
                .onResult(attempt -> resultOf(attempt).filter(this::awaitRetry).isPresent())
                .returningLastResult()
                .delayFrom(Object.class, attempt -> resultOf(attempt).map(attemptCounter::backoff));
    }

    private static Optional<JobResult> resultOf(@Nullable Object attempt) {
        return attempt instanceof Optional<?> result ? result.map(JobResult.class::cast) : Optional.empty();
    }

    /**
     * Returns whether to retry a job. Waits for machine resources here, between attempts, so that the wait does not count toward the job's
     * timeout.
     */
    private boolean awaitRetry(JobResult result) {
        boolean isStopped = attemptCounter.isToRetry(result) && !gate.awaitRoom();
        boolean isRetried = !isStopped && attemptCounter.shouldRetry(result);
        if (!isRetried) {
            releaseInput(result.job());
        }
        return isRetried;
    }

    private void releaseInput(Job job) {
        StandardInput unused = inputs.remove(job.position());
        if (unused != null) {
            unused.release();
        }
    }

    /**
     * Returns the maximum number of buffered results. Ordered output needs a large window, because results queue up behind a slow job.
     * Unordered results wait only for the program that reads the output.
     */
    private int window() {
        return isOrdered() ? Math.max(WINDOW, jobs.ceiling()) : 2 * jobs.ceiling();
    }

    private boolean isOrdered() {
        return options.output().delivery().isOrdered();
    }

    /** Returns the halt limit, which records whether the {@code --halt} condition was met. */
    HaltLimit limit() {
        return limit;
    }

    /** Returns whether the job with this number has failed, but not finally. */
    boolean hasAttemptsLeft(long job) {
        return attemptCounter.hasAttemptsLeft(job);
    }

    /** Returns the job's result if the job has finished but has not been printed. */
    Optional<JobResult> unprintedResult(Job job) {
        return unprinted.get(job);
    }

    /** Returns whether any finished job still has text to print on standard output. */
    boolean hasUnprintedOutput() {
        return unprinted.all().stream().anyMatch(result -> result.output().hasPendingOutput());
    }

    private Iterator<Job> jobs() {
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                try {
                    jobs.awaitRoom();
                    unprinted.awaitRoom();
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return false; // the run was cancelled
                }
                boolean hasNext = hasInput();
                if ((hasNext && !gate.awaitRoom()) || isStoppedBySignal()) {
                    return false;
                }
                if (hasNext) {
                    return true;
                }
                limit.recheck(); // the total number of jobs is known now
                return false;
            }

            @Override
            public Job next() {
                Job job = input.next();
                files.onTaken(job);
                jobs.onTaken();
                if (isOrdered()) {
                    queue.add(job.position());
                    if (queue.first() == job.position()) {
                        report.onOldest(job.position());
                    }
                }
                claimed.put(job.position(), job);
                inputs.put(job.position(), job.standardInput());
                if (options.output().format() == Format.JSON) {
                    input.prefetch(); // the last job's line must be able to tell how many jobs there are
                }
                return job;
            }
        };
    }

    private boolean hasInput() {
        try {
            return input.hasNext();
        } catch (TruncatedInputException e) {
            truncation = e;
            return false;
        }
    }

    /**
     * Returns whether a signal has reached all processes, and if so, waits until it has cancelled the run. The signal may also have killed
     * the program that writes the input, so the last line may be truncated, and the end of the input does not mean success.
     */
    private boolean isStoppedBySignal() {
        if (!signal.awaitReachedAll()) {
            return false;
        }
        try {
            new CountDownLatch(1).await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return true;
    }

    /** Runs one attempt of a job. If the run has halted, starts nothing and returns the result of the previous attempt, if any. */
    private Optional<JobResult> runAttempt(Job jobWithInput) throws InterruptedException {
        // Drop the standard input, because thousands of results may be buffered behind a slow job.
        Job job = jobWithInput.withoutInput();
        Optional<JobResult> done = files.unprintedResult(job);
        if (done.isPresent()) {
            releaseInput(job);
            claimed.remove(job.position());
            queue.add(job.position());
            unprinted.add(done.get());
            tally.countStarted();
            tally.countEnded(job, done.get().outcome(), "");
            return done;
        }
        Optional<JobResult> earlier = unprinted.get(job);
        // Count the job as running before checking the limit. That way, a thread that reaches the limit and then sees no running jobs knows
        // that no more will start.
        earlier.ifPresentOrElse(last -> tally.uncountEnded(job, last.outcome(), last.member()), tally::countStarted);
        if (limit.isReached()) {
            earlier.ifPresentOrElse(last -> tally.countEnded(job, last.outcome(), last.member()), tally::uncountStarted);
            endIfIdle();
            return earlier;
        }
        claimed.remove(job.position());
        unprinted.remove(job).ifPresent(last -> last.output().close());
        GatedResult ended = runJob(job, jobWithInput);
        JobResult result = ended.result();
        if (!attemptCounter.isToRetry(result)) {
            releaseInput(job);
            result = enqueue(result);
        }
        unprinted.add(result);
        if (result.outcome() == JobOutcome.OK) {
            limit.recordEnd(job, Event.SUCCESS);
        }
        if (result.outcome() == JobOutcome.CANCELLED && !ended.isPostponed()) {
            // Wait for the interrupt, which may not have arrived yet, so that FanOut sees this task as cancelled.
            new CountDownLatch(1).await();
        }
        if (result.output().hasPendingOutput()) {
            screen.requireReader();
        }
        limit.recheck();
        endIfIdle();
        return Optional.of(result);
    }

    /**
     * Cancels the run once the halt limit has been reached and no job is running. Otherwise, jobs that are waiting for the rate limit, a
     * retry or machine resources would delay the exit.
     */
    private void endIfIdle() {
        boolean mayWait = !pace.retries().isNone() || pace.rate().isPresent() || !pace.room().isAny();
        if (mayWait && limit.isReached() && tally.isIdle()) {
            context.cancel(new HaltException());
        }
    }

    /**
     * Queues a finished job for printing. If the job has to wait and there is a job log, logs the job now and returns a result whose output
     * is stored in files.
     */
    private JobResult enqueue(JobResult result) {
        long position = result.job().position();
        queue.add(position);
        boolean isNext = queue.first() == position && (isOrdered() || queue.last() == position);
        return isNext ? result : files.logWaiting(result);
    }

    private GatedResult runJob(Job job, Job jobWithInput) throws InterruptedException {
        JobOutcome outcome = JobOutcome.CANCELLED;
        String member = "";
        try {
            GatedResult ended = gate.run(() -> runner.run(jobWithInput, attemptCounter.attemptNumber(job), new Listener(job)));
            outcome = ended.result().outcome();
            member = ended.result().member();
            return ended;
        } finally {
            tally.countEnded(job, outcome, member);
        }
    }

    /** Receives the events of one attempt. */
    private final class Listener implements JobRunner.Listener {

        private final Job job;

        Listener(Job job) {
            this.job = job;
        }

        @Override
        public void onStart(CommandForm form, int slot) {
            if (options.output().isVerbose()) {
                screen.printError(form.commandLine(job, slot));
            }
        }

        @Override
        public void onFailure() {
            attemptCounter.recordFailure(job);
        }
    }

    private void print(Optional<JobResult> result) {
        // If the halt policy has cancelled the run, flush prints the results instead, so that the failure that caused it comes last.
        if (!limit.hasEndedRun()) {
            result.ifPresent(this::printResult);
        }
        jobs.onPrinted();
    }

    private void printResult(JobResult ended) {
        JobResult result = attemptCounter.isToRetry(ended) ? cancel(ended) : ended;
        unprinted.remove(result.job());
        try (var output = result.output()) {
            output.printOutput(result, screen);
            output.printErrorOutput(result, screen);
            files.logPrinted(result);
        }
        queue.remove(result.job().position());
        Long next = queue.higher(result.job().position());
        if (next != null && isOrdered()) {
            report.onOldest(next);
        }
    }

    /** Marks a job as cancelled because the run stopped before the job could be retried. */
    private JobResult cancel(JobResult last) {
        tally.uncountEnded(last.job(), last.outcome(), last.member());
        tally.countEnded(last.job(), JobOutcome.CANCELLED, last.member());
        return last.cancelled();
    }

    /**
     * Prints all results that {@link #run} left unprinted, and reports the jobs that were not started.
     *
     * @param decisiveFailure the failure that stopped the run, which is printed last
     */
    void flush(Optional<JobResult> decisiveFailure) {
        try {
            flushExcept(decisiveFailure);
        } finally {
            decisiveFailure.ifPresent(last -> {
                last.output().printErrorOutput(last, screen);
                last.output().close();
            });
        }
        decisiveFailure.ifPresent(files::logPrinted);
    }

    private void flushExcept(Optional<JobResult> decisiveFailure) {
        for (JobResult result : unprinted.all()) {
            if (decisiveFailure.filter(last -> last == result).isPresent()) {
                result.output().printOutput(result, screen);
            } else {
                printResult(result);
            }
        }
        claimed.values().forEach(report::skipped);
        input.close();
        try {
            input.drain(report::skipped);
        } catch (InputException e) {
            // The run has already stopped for another reason. Jobs beyond the input error are unknown, so they cannot be reported.
        }
    }
}
