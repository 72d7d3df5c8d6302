package dev.braid.view.internal.model;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.internal.throttle.ObserverThrottle;
import dev.braid.view.internal.log.JsonValues;
import dev.braid.view.internal.log.LineSink;
import dev.braid.view.internal.log.LogTotals;
import dev.braid.view.internal.log.RunLog;
import dev.braid.view.internal.log.TraceLog;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Tests backpressure when tasks finish faster than their trace can be written. A report shares the recorder with the trace, as it does with
 * {@code braid run --trace … --report …}.
 */
class BacklogTest {

    private static final int TASKS = 80_000;
    private static final long GRACE_NANOS = ObserverThrottle.graceNanos();
    private static final Outcome<?> SUCCESS = new Outcome.Success<>("", 1);
    private static final Outcome<?> FAILURE = new Outcome.Failure<>(withoutStack(new IOException("down")), 1);

    private final AtomicLong now = new AtomicLong();
    private final LongSupplier clock = () -> now.addAndGet(1_000);
    private final AtomicLong finished = new AtomicLong();
    private final CompletableFuture<Boolean> diskResponds = new CompletableFuture<>();
    private final List<String> trace = new ArrayList<>();
    private final List<String> report = new ArrayList<>();

    /** Frees the recorded lines, because the recorder's thread sleeps for a day and keeps this test instance reachable. */
    @AfterEach
    void releaseFiles() {
        trace.clear();
        report.clear();
    }

    private static Throwable withoutStack(Throwable thrown) {
        thrown.setStackTrace(new StackTraceElement[0]);
        return thrown;
    }

    private static LineSink sink(Consumer<String> lines) {
        return new LineSink() {
            @Override
            public void add(long run, String line) {
                lines.accept(line);
            }

            @Override
            public void flush() {}
        };
    }

    private Recorder recorder(Runnable beforeEachEvent) {
        LineSink traceFile = sink(event -> {
            beforeEachEvent.run();
            trace.add(event);
        });
        return new Recorder(ofDays(1), List.of(new TraceLog(traceFile, 0), new RunLog(sink(report::add), ZERO, 0, clock)), clock);
    }

    private static RecordedRun start(Recorder recorder) {
        return recorder.observe(new Run(1, "crawl", OptionalInt.empty(), OptionalLong.empty()));
    }

    private static RecordedTask startTask(RecordedRun run, long index) {
        RecordedTask task = run.taskStarted(new Task(run.run(), index, Duration.ZERO), index, () -> "");
        task.begin();
        return task;
    }

    /** Runs {@code count} tasks, of which every tenth fails. */
    private void runTasks(RecordedRun run, int count) {
        for (int i = 0; i < count; i++) {
            startTask(run, finished.get()).ended(i % 10 == 0 ? FAILURE : SUCCESS, ZERO);
            finished.incrementAndGet();
        }
    }

    private static void finish(RecordedRun run) {
        run.ended(new Summary(0, 0, 0, OptionalLong.empty(), ZERO, End.COMPLETED, Optional.empty()));
    }

    /** Runs {@code work} on a new thread, and returns the thread once it has blocked on the recorder or finished. */
    private static Thread startUntilBlocked(Runnable work) {
        return awaitBlocked(Thread.ofPlatform().daemon().start(work));
    }

    private static Thread awaitBlocked(Thread thread) {
        while (thread.isAlive() && thread.getState() != Thread.State.TIMED_WAITING) {
            LockSupport.parkNanos(100_000);
        }
        return thread;
    }

    private long tracedTasks(String outcome) {
        return trace.stream().filter(event -> event.contains("\"outcome\":\"" + outcome)).count();
    }

    private long droppedFromTrace(String outcome) {
        return trace.stream()
                .filter(event -> event.contains("\"cat\":\"dropped\""))
                .map(event -> (Map<?, ?>) Objects.requireNonNull(JsonValues.object(event).get("args")))
                .mapToLong(counts -> (long) Objects.requireNonNull(counts.get(outcome)))
                .sum();
    }

    @Test
    void P8_tasks_wait_for_the_writer_instead_of_filling_the_heap() throws Exception {
        RecordedRun run = start(recorder(diskResponds::join));

        Thread tasks = startUntilBlocked(() -> runTasks(run, TASKS));
        long backlog = finished.get();
        diskResponds.complete(true);
        tasks.join();
        finish(run);

        assertThat(backlog).isEqualTo(25_000);
        assertThat(tracedTasks("")).isEqualTo(TASKS);
    }

    @Test
    void no_tasks_are_dropped_while_a_slow_writer_makes_progress() {
        RecordedRun run = start(recorder(() -> now.addAndGet(ofMillis(2).toNanos())));

        runTasks(run, TASKS);
        finish(run);

        assertThat(now).hasValueGreaterThan(30 * GRACE_NANOS);
        assertThat(tracedTasks("")).isEqualTo(TASKS);
        assertThat(LogTotals.of(report).dropped()).isZero();
    }

    @Test
    void P4_a_cancelled_run_does_not_wait_for_the_writer() throws Exception {
        Recorder recorder = Recorder.inBackground(ofDays(1), List.of(new TraceLog(sink(_ -> diskResponds.join()), 0)));
        FanOut policy = FanOut.limit(1).withGrace(ofDays(1)).withObserver(recorder);
        CancellableContext context = Context.current().withCancel();
        var worker = new CompletableFuture<Thread>();
        var call = new FutureTask<>(() -> context.call(() -> policy.map(IntStream.range(0, TASKS).iterator(), task ->
                task == 25_000 && worker.complete(Thread.currentThread()))));
        Thread.ofPlatform().daemon().start(call);
        awaitBlocked(worker.get());

        context.cancel();

        assertThatThrownBy(call::get).hasCauseInstanceOf(CancelledException.class);
        diskResponds.complete(true);
    }

    @Test
    void a_stalled_writer_blocks_tasks_only_for_the_grace_period_of_the_policy() throws Exception {
        FanOut policy = FanOut.limit(1).withGrace(ofNanos(10_000)).withObserver(recorder(diskResponds::join));

        policy.forEach(IntStream.rangeClosed(1, TASKS).iterator(), task -> {
            if (task == TASKS) {
                diskResponds.complete(true);
            }
        });

        assertThat(droppedFromTrace("succeeded")).isPositive().isEqualTo(TASKS - tracedTasks(""));
    }

    @Test
    void P8_backpressure_also_applies_to_a_run_without_a_concurrency_limit() throws Exception {
        var maxBacklog = new AtomicLong();
        Recorder recorder = recorder(() -> {
            maxBacklog.accumulateAndGet(finished.get() - trace.size(), Math::max);
            if (trace.size() % 100 == 0) {
                LockSupport.parkNanos(500_000); // simulates a slow disk
            }
        });

        FanOut.unlimited().withObserver(recorder).forEach(IntStream.range(0, 150_000).iterator(), _ -> finished.incrementAndGet());

        assertThat(tracedTasks("")).isEqualTo(150_000);
        assertThat(maxBacklog).hasValueLessThan(50_000);
    }

    /** Stalls the recorder by running tasks while the disk is unresponsive for the whole grace period. */
    private void stall(RecordedRun run) throws InterruptedException {
        Thread tasks = startUntilBlocked(() -> runTasks(run, TASKS));
        now.addAndGet(GRACE_NANOS);
        run.recorder().backlog().wakeAll(); // otherwise the waiting thread would not check the clock for five real seconds
        tasks.join();
    }

    @Test
    void the_trace_and_the_report_count_the_tasks_dropped_during_a_stall_exactly() throws Exception {
        RecordedRun run = start(recorder(diskResponds::join));

        stall(run);
        diskResponds.complete(true);
        finish(run);

        long dropped = TASKS - tracedTasks("");
        assertThat(dropped).isGreaterThan(50_000);
        assertThat(trace).filteredOn(event -> event.contains(dropped + " tasks were dropped")).hasSize(1);
        assertThat(tracedTasks("succeeded") + droppedFromTrace("succeeded")).isEqualTo(72_000);
        assertThat(tracedTasks("failed") + droppedFromTrace("failed")).isEqualTo(8_000);
        LogTotals totals = LogTotals.of(report);
        assertThat(totals.dropped()).isEqualTo(dropped);
        assertThat(totals.outcomes()).containsExactly(72_000L, 8_000L, 0L);
        assertThat(totals.failuresWithCause()).isEqualTo(8_000);
        assertThat(List.of(run.begun(), run.ended().total())).as("the progress bar's numbers").containsOnly((long) TASKS);
    }

    @Test
    void recording_resumes_after_a_stall_and_includes_tasks_that_are_still_running() throws Exception {
        Recorder recorder = recorder(diskResponds::join);
        RecordedRun run = start(recorder);
        stall(run);
        startTask(run, 999_999);
        now.addAndGet(ofMillis(10).toNanos());

        diskResponds.complete(true);
        recorder.update();
        runTasks(run, 100);
        finish(run);

        assertThat(LogTotals.of(report).running()).containsExactly(999_999L);
        assertThat(trace.subList(trace.size() - 100, trace.size())).allMatch(event -> event.contains("\"index\":800"));
    }

    @Test
    void the_callers_of_many_short_runs_block_when_the_dashboard_falls_behind() throws Exception {
        var view = new TraceLog(sink(_ -> diskResponds.join()), 0);
        Recorder recorder = Recorder.inBackground(ofDays(1), List.of(view));

        Thread callers = startUntilBlocked(() -> {
            for (int i = 0; i < 20_000; i++) {
                RecordedRun run = recorder.observe(new Run(i, "request", OptionalInt.empty(), OptionalLong.empty()));
                runTasks(run, 2);
                finish(run);
            }
        });
        long backlog = finished.get();
        diskResponds.complete(true);
        callers.join();

        assertThat(backlog).isLessThan(25_000);
    }

    @Test
    void a_view_that_throws_at_the_end_of_a_run_leaves_no_backlog() {
        Recorder recorder = recorder(() -> {
            if (trace.size() == 1) {
                throw new OutOfMemoryError("in a view");
            }
        });
        RecordedRun run = start(recorder);
        runTasks(run, 12_000);

        assertThatThrownBy(() -> finish(run)).hasMessage("in a view");

        for (int i = 0; i < 24_000; i++) {
            recorder.backlog().add();
        }
        assertThat(recorder.backlog().isHalfFull()).isFalse();
    }
}
