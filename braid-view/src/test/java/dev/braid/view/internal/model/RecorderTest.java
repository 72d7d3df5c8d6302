package dev.braid.view.internal.model;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofNanos;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer.Attempt;
import dev.braid.Observer.End;
import dev.braid.Observer.Run;
import dev.braid.Observer.Summary;
import dev.braid.Observer.Task;
import dev.braid.Outcome;
import dev.braid.Propagator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RecorderTest {

    private static final Outcome<?> DONE = new Outcome.Success<>("", 1);

    private final AtomicLong now = new AtomicLong();

    /** The start and completion events that the view has received, including each task's lane. */
    private final List<String> events = new ArrayList<>();

    private final RunView view = new RunView() {
        @Override
        public void begin(RecordedRun run) {
            events.add("run");
        }

        @Override
        public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {
            begun.forEach(task -> events.add(task.index() + " runs on lane " + task.lane()));
            ended.forEach(task -> events.add(task.index() + " ended on lane " + task.lane()));
        }

        @Override
        public void end(RecordedRun run) {
            events.add("end: " + run.ended().of(TaskEnd.SUCCEEDED) + " of " + run.begun());
        }
    };

    private final Recorder recorder = new Recorder(ofDays(1), List.of(view), now::get);

    private RecordedRun run(int limit) {
        return recorder.observe(new Run(1, "crawl", OptionalInt.of(limit), OptionalLong.empty()));
    }

    private RecordedTask begin(RecordedRun run, long index, long time) {
        now.set(time);
        RecordedTask task = run.taskStarted(new Task(run.run(), index, Duration.ZERO), 0, () -> "");
        task.begin();
        return task;
    }

    private static void end(RecordedRun run) {
        run.ended(new Summary(0, 0, 0, OptionalLong.empty(), ofNanos(0), End.COMPLETED, Optional.empty()));
    }

    private void finish(RecordedTask task, long time) {
        now.set(time);
        task.finish();
    }

    private static void report(RecordedTask... tasks) {
        for (RecordedTask task : tasks) {
            task.ended(DONE, ofDays(1));
        }
    }

    @Test
    void a_task_reuses_the_lane_of_a_finished_task_whose_completion_is_reported_late() {
        RecordedRun run = run(1);
        RecordedTask first = begin(run, 0, 0);
        finish(first, 90);
        RecordedTask second = begin(run, 1, 100);
        finish(second, 110);
        report(second);
        now.set(ofMillis(100).toNanos());
        recorder.update();
        report(first);

        end(run);

        assertThat(events).containsExactly("run", "0 runs on lane 0", "0 ended on lane 0", "1 ended on lane 0", "end: 2 of 2");
    }

    @Test
    void a_task_gets_an_extra_lane_if_no_lane_is_freed_within_a_second() {
        RecordedRun run = run(1);
        begin(run, 0, 0);
        begin(run, 1, 100);
        now.set(ofMillis(1_100).toNanos());

        recorder.update();

        assertThat(events).containsExactly("run", "0 runs on lane 0", "1 runs on lane 1");
    }

    @Test
    void a_task_reported_late_skips_lanes_that_were_busy_when_it_started() {
        RecordedRun run = run(4);
        RecordedTask first = begin(run, 0, 0);
        finish(first, 200);
        report(first);
        now.set(ofMillis(100).toNanos());
        recorder.update();

        report(begin(run, 1, 150));
        end(run);

        assertThat(events).contains("0 ended on lane 0", "1 ended on lane 1");
    }

    @Test
    void a_started_task_reaches_the_view_only_after_a_short_delay() {
        RecordedRun run = run(4);
        begin(run, 0, 0);
        begin(run, 1, ofMillis(98).toNanos());
        now.set(ofMillis(100).toNanos());

        recorder.update();
        assertThat(events).containsExactly("run", "0 runs on lane 0");
        assertThat(run.running()).extracting(RecordedTask::index).containsExactly(0L);

        now.set(ofMillis(200).toNanos());
        recorder.update();
        recorder.update();
        assertThat(events).containsExactly("run", "0 runs on lane 0", "1 runs on lane 1");
    }

    @Test
    void the_recorder_times_the_task_function_and_ignores_the_reported_duration() throws Exception {
        RecordedRun run = run(4);
        now.set(100);
        RecordedTask task = run.taskStarted(new Task(run.run(), 0, Duration.ZERO), 0, () -> "");
        now.set(250); // simulates waiting for a permit
        Propagator.Restore function = task.enter();
        now.set(320);
        function.restore();
        now.set(900); // simulates time spent in a collector
        Propagator.Restore besideOtherObservers = task.enter();
        report(task);
        besideOtherObservers.restore();

        assertThat(List.of(task.start(), task.waitedNanos(), task.nanos())).containsExactly(250L, 150L, 70L);
    }

    @Test
    void a_task_stopped_during_backoff_is_timed_from_its_first_attempt_until_it_stops() throws Exception {
        var ticking = new Recorder(ofDays(1), List.of(), now::incrementAndGet);
        RecordedRun run = ticking.observe(new Run(1, "crawl", OptionalInt.empty(), OptionalLong.empty()));
        RecordedTask task = run.taskStarted(new Task(run.run(), 0, Duration.ZERO), 0, () -> "");
        var failure = new Outcome.Failure<>(new IllegalStateException(), 1);

        RecordedAttempt attempt = task.attemptStarted(new Attempt(1, false));
        attempt.enter().restore();
        attempt.ended(failure);
        task.retried(failure, ofDays(1));
        now.set(999);
        report(task);

        assertThat(attempt.start()).isEqualTo(task.start());
        assertThat(task.start() + task.nanos()).isEqualTo(1_000);
    }

    @Test
    void a_task_is_counted_even_if_its_function_was_never_called() {
        RecordedRun run = run(4);
        run.taskStarted(new Task(run.run(), 0, Duration.ZERO), 0, () -> "")
                .ended(new Outcome.Cancelled<>(new IllegalStateException(), Optional.empty(), 0), ofNanos(50));

        end(run);

        assertThat(events).containsExactly("run", "0 ended on lane 0", "end: 0 of 1");
    }

    @Test
    void a_run_is_recorded_completely_even_if_its_caller_is_interrupted() throws Exception {
        var started = new CountDownLatch(1);
        Thread caller = Thread.startVirtualThread(() -> {
            try {
                FanOut.limit(1).withObserver(recorder).map(List.of("a"), _ -> {
                    started.countDown();
                    new CountDownLatch(1).await();
                    return "";
                });
            } catch (InterruptedException e) {
                events.add("interrupted");
            }
        });
        started.await();
        caller.interrupt();
        caller.join();

        assertThat(events).containsExactly("run", "0 ended on lane 0", "end: 0 of 1", "interrupted");
    }

    @Test
    void the_next_update_completes_a_run_whose_caller_was_interrupted_waiting_for_a_busy_view() throws Exception {
        var isBusy = new CountDownLatch(1);
        var isFree = new CountDownLatch(1);
        var slow = new Recorder(ofDays(1), List.of(view, new RunView() {
            @Override
            public void begin(RecordedRun run) {}

            @Override
            public void update(RecordedRun run, List<RecordedTask> begun, List<RecordedTask> ended) {}

            @Override
            public void end(RecordedRun run) {}

            @Override
            public void flush() {
                isBusy.countDown();
                try {
                    isFree.await();
                } catch (InterruptedException e) {
                    throw new IllegalStateException(e);
                }
            }
        }), now::get);
        RecordedRun run = slow.observe(new Run(1, "crawl", OptionalInt.empty(), OptionalLong.empty()));
        Thread viewing = Thread.startVirtualThread(slow::update);
        isBusy.await();

        Thread caller = Thread.startVirtualThread(() -> end(run));
        while (caller.getState() != Thread.State.WAITING) {
            Thread.onSpinWait();
        }
        caller.interrupt();
        caller.join(); // the interrupted caller returns while the view is still busy
        assertThat(events).containsExactly("run");

        isFree.countDown();
        viewing.join();
        slow.update();
        assertThat(events).containsExactly("run", "end: 0 of 0");
    }

    @Test
    void a_nested_run_is_linked_to_its_parent_task_only_if_they_share_a_recorder() throws Exception {
        FanOut other = FanOut.limit(1).withObserver(new Recorder(ofDays(1), List.of()));
        List<Optional<RecordedTask>> around = new ArrayList<>();
        var watching = new Recorder(ofDays(1), List.of());

        FanOut watched = FanOut.limit(1).withObserver(watching);
        watched.forEach(List.of(1), _ -> around.add(watching.observe(new Run(7, "", OptionalInt.empty(), OptionalLong.empty())).around()));
        other.forEach(List.of(1), _ -> around.add(watching.observe(new Run(8, "", OptionalInt.empty(), OptionalLong.empty())).around()));

        assertThat(around.getFirst()).isPresent();
        assertThat(around.getLast()).isEmpty();
    }
}
