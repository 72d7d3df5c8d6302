package dev.braid.cli.run;

import dev.braid.CancellableContext;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.cli.input.Input;
import dev.braid.cli.input.InputException;
import dev.braid.cli.input.Job;
import dev.braid.cli.input.StandardInput;
import dev.braid.cli.output.Screen;
import dev.braid.cli.plan.Delivery;
import dev.braid.cli.plan.HaltPolicy.Event;
import dev.braid.cli.plan.RunOptions;
import dev.braid.cli.plan.RunOptions.JobRate;
import dev.braid.cli.plan.RunOptions.Pace;
import dev.braid.cli.report.Report;
import dev.braid.cli.report.Tally;
import dev.braid.cli.run.MachineGate.GatedResult;
import dev.braid.cli.task.JobOutcome;
import dev.braid.cli.task.JobRunner;
import dev.braid.cli.task.TaskResult;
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

/** Runs the lines as tasks of a {@link FanOut} and prints their results. */
final class FanOutRun {

    /** How many results may wait for a slow task before them. */
    private static final int WINDOW = 32_768;

    /**
     * Disables {@link FanOut}'s warning about tasks that ignore cancellation: processes are killed, so only a slow reader of the output can
     * keep a task.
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
    private final AttemptCounter attemptCounter;

    /** The numbers of the lines that queue for the screen: in order from when they are taken, otherwise from their end on. */
    private final NavigableSet<Long> queue = new ConcurrentSkipListSet<>();

    /** Lines taken from the input and not yet started, by number. */
    private final ConcurrentNavigableMap<Long, Job> claimed = new ConcurrentSkipListMap<>();

    /** The standard inputs that another attempt may still read, by line number. */
    private final Map<Long, StandardInput> inputs = new ConcurrentHashMap<>();

    private final ResultBuffer unprinted = new ResultBuffer();

    /** @param context all tasks run in it; failures cancel it */
    FanOutRun(
            RunOptions options, JobLimit jobs, CancellableContext context, Input input, JobRunner runner, MachineGate gate,
            Report report, RecordFiles files, Tally tally, Screen screen, Trace trace) {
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
        this.attemptCounter = new AttemptCounter(pace.retries(), context, limit);
    }

    /**
     * Runs all lines and prints their results. Blocking. Throws what {@link FanOut} throws if the run ends early; {@link #limit} has the
     * details of failures.
     */
    void run() throws InterruptedException {
        FanOut policy = policy();
        Thread watch = gate.watch();
        try {
            context.run(() -> {
                if (isOrdered()) {
                    policy.collect(jobs(), this::runAttempt, Collector.of(() -> this, FanOutRun::print, (a, b) -> a));
                } else {
                    try (Stream<Optional<TaskResult>> attempts = policy.stream(jobs(), this::runAttempt)) {
                        attempts.forEach(this::print);
                    }
                }
            });
        } finally {
            watch.interrupt();
        }
    }

    private FanOut policy() {
        FanOut policy = trace.observe(
                jobs.policy().withGrace(NO_WARNING).withWindow(window()), RunResult.timedOut(options.limits().run()).reason());
        if (options.cluster().isEmpty()) { // otherwise the members measure the timeout, so that it excludes the wait for a slot
            policy = options.limits().task().map(policy::withTaskTimeout).orElse(policy);
        }
        policy = pace.retries().isNone() && pace.room().memory() == 0 ? policy : policy.withRetry(retry());
        return pace.rate().map(JobRate::limit).map(policy::withRate).orElse(policy);
    }

    /** Leaves the number of attempts and their backoff to the counter, because a process that the gate has ended is not counted. */
    private Retry retry() {
        return Retry.times(Integer.MAX_VALUE)
                .unless(Exception.class)
                .onResult(attempt -> resultOf(attempt).filter(this::awaitRetry).isPresent())
                .delayFrom(Object.class, attempt -> resultOf(attempt).map(attemptCounter::backoff));
    }

    private static Optional<TaskResult> resultOf(@Nullable Object attempt) {
        return attempt instanceof Optional<?> result ? result.map(TaskResult.class::cast) : Optional.empty();
    }

    /** Returns whether a line runs again. Waits for room here, between two attempts, where no time-out of a process runs. */
    private boolean awaitRetry(TaskResult result) {
        boolean isStopped = attemptCounter.isToRetry(result) && !gate.awaitRoom();
        boolean isRetried = !isStopped && attemptCounter.shouldRetry(result);
        if (!isRetried) {
            releaseInput(result.job());
        }
        return isRetried;
    }

    private void releaseInput(Job job) {
        StandardInput unused = inputs.remove(job.number());
        if (unused != null) {
            unused.release();
        }
    }

    /** Returns how many results may wait: in order, for a slow task before them; otherwise only for the reader of the output. */
    private int window() {
        return isOrdered() ? Math.max(WINDOW, jobs.ceiling()) : 2 * jobs.ceiling();
    }

    private boolean isOrdered() {
        return options.output().delivery() == Delivery.ORDERED;
    }

    /** Returns the limit, which tells whether ended lines have ended the run or the input. */
    HaltLimit limit() {
        return limit;
    }

    /** Returns the result of a line that has ended and was not printed. */
    Optional<TaskResult> unprintedResult(Job job) {
        return unprinted.get(job);
    }

    /** Returns whether a result still has text for standard output. */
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
                    return false; // the run is over
                }
                if (input.hasNext()) {
                    return gate.awaitRoom();
                }
                limit.recheck(); // the number of lines is known at the end of the input
                return false;
            }

            @Override
            public Job next() {
                Job job = input.next();
                jobs.onTaken();
                if (isOrdered()) {
                    queue.add(job.number());
                }
                claimed.put(job.number(), job);
                inputs.put(job.number(), job.standardInput());
                return job;
            }
        };
    }

    /** Makes one attempt at a line. Returns the previous attempt's result, or empty, if nothing may be started any more. */
    private Optional<TaskResult> runAttempt(Job jobWithInput) throws InterruptedException {
        Job job = jobWithInput.withoutInput(); // thousands of results may wait for an earlier line
        Optional<TaskResult> done = files.unprintedResult(job);
        if (done.isPresent()) {
            releaseInput(job);
            claimed.remove(job.number());
            queue.add(job.number());
            unprinted.add(done.get());
            tally.countStarted();
            tally.countEnded(job, done.get().outcome(), "");
            return done;
        }
        Optional<TaskResult> earlier = unprinted.get(job);
        // The count comes before the check of the limit: a thread that reaches the limit and then counts no running task knows that none
        // will start.
        earlier.ifPresentOrElse(last -> tally.uncountEnded(job, last.outcome(), last.member()), tally::countStarted);
        if (limit.isReached()) {
            earlier.ifPresentOrElse(last -> tally.countEnded(job, last.outcome(), last.member()), tally::uncountStarted);
            endIfIdle();
            return earlier;
        }
        claimed.remove(job.number());
        unprinted.remove(job).ifPresent(last -> last.output().close());
        GatedResult ended = runTask(job, jobWithInput);
        TaskResult result = ended.result();
        if (!attemptCounter.isToRetry(result)) {
            releaseInput(job);
            result = enqueue(result);
        }
        unprinted.add(result);
        if (result.outcome() == JobOutcome.OK) {
            limit.recordEnd(job, Event.SUCCESS);
        }
        if (result.outcome() == JobOutcome.CANCELLED && !ended.isPostponed()) {
            new CountDownLatch(1).await(); // its interrupt, sent or on its way, marks the task as cancelled
        }
        if (result.output().hasPendingOutput()) {
            screen.requireReader();
        }
        limit.recheck();
        endIfIdle();
        return Optional.of(result);
    }

    /**
     * Ends the run after the limit is reached and the last task has ended: lines that wait for their rate limit, their next attempt or room on
     * the machine must not delay it.
     */
    private void endIfIdle() {
        boolean mayWait = !pace.retries().isNone() || pace.rate().isPresent() || !pace.room().isAny();
        if (mayWait && limit.isReached() && tally.isIdle()) {
            context.cancel(new HaltException());
        }
    }

    /** Puts a finished line into the queue. If it has to wait there, it is logged now, and the returned result has its output in files. */
    private TaskResult enqueue(TaskResult result) {
        long number = result.job().number();
        queue.add(number);
        boolean isNext = queue.first() == number && (isOrdered() || queue.last() == number);
        return isNext ? result : files.logWaiting(result);
    }

    private GatedResult runTask(Job job, Job jobWithInput) throws InterruptedException {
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

    private void print(Optional<TaskResult> result) {
        if (!limit.hasEndedRun()) { // otherwise flush prints all results, the decisive failure last
            result.ifPresent(this::printResult);
        }
        jobs.onPrinted();
    }

    private void printResult(TaskResult ended) {
        TaskResult result = attemptCounter.isToRetry(ended) ? cancel(ended) : ended;
        unprinted.remove(result.job());
        try (var output = result.output()) {
            output.printOutput(result, screen);
            output.printErrorOutput(result, screen);
            files.logPrinted(result);
        }
        queue.remove(result.job().number());
    }

    /** Returns the result of a line that was to run again when the run was stopped. */
    private TaskResult cancel(TaskResult last) {
        tally.uncountEnded(last.job(), last.outcome(), last.member());
        tally.countEnded(last.job(), JobOutcome.CANCELLED, last.member());
        return last.cancelled();
    }

    /**
     * Prints all results that {@link #run} left unprinted and reports the lines that were not started.
     *
     * @param decisiveFailure the failure that ended the run; printed last
     */
    void flush(Optional<TaskResult> decisiveFailure) {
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

    private void flushExcept(Optional<TaskResult> decisiveFailure) {
        for (TaskResult result : unprinted.all()) {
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
            // not the reason for which the run ended; lines after the unreadable place are unknown
        }
    }
}
