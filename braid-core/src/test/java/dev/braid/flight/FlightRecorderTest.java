package dev.braid.flight;

import static dev.braid.support.FlightRecording.ALL;
import static dev.braid.support.FlightRecording.DEFAULT;
import static dev.braid.support.FlightRecording.ONLY_RUNS;
import static dev.braid.support.FlightRecording.ONLY_TASKS;
import static dev.braid.support.FlightRecording.counts;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.FlightRecording;
import dev.braid.support.ManualHost;
import dev.braid.support.Observers;
import dev.braid.support.UnprintableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Flight Recorder events that runs emit. */
@NullMarked
@Tag("slow")
class FlightRecorderTest {

    private static final FanOut CRAWL = FanOut.limit(1).withName("crawl");

    private final ManualHost host = new ManualHost();

    @Test
    void each_task_and_the_run_are_recorded() throws Exception {
        List<Integer> tasks = IntStream.range(0, 1_000).boxed().toList();

        FlightRecording recorded = FlightRecording.during(ALL, () -> CRAWL.withLimit(8).forEach(tasks, task -> {}));

        RecordedEvent run = recorded.run("crawl");
        assertThat(recorded.events()).hasSize(1_001);
        assertThat(recorded.tasks())
                .extracting(task -> task.getLong("index"))
                .containsExactlyInAnyOrderElementsOf(LongStream.range(0, 1_000).boxed().toList());
        assertThat(recorded.tasks()).allSatisfy(task -> {
            assertThat(task.getString("name")).isEqualTo("crawl/" + task.getLong("index"));
            assertThat(task.getString("run")).isEqualTo("crawl");
            assertThat(task.getLong("runId")).isEqualTo(run.getLong("runId"));
            assertThat(task.getString("outcome")).isEqualTo("succeeded");
            assertThat(task.getInt("attempts")).isEqualTo(1);
            assertThat(task.getClass("failure")).isNull();
            assertThat(task.getString("message")).isNull();
            assertThat(task.getThread().isVirtual()).isTrue();
            assertThat(task.getStartTime()).isBetween(run.getStartTime(), task.getEndTime());
            assertThat(task.getEndTime()).isBeforeOrEqualTo(run.getEndTime());
        });
        assertThat(run.getInt("limit")).isEqualTo(8);
        assertThat(counts(run)).containsExactly(1_000L, 0L, 0L, 0L);
        assertThat(run.getString("cause")).isNull();
    }

    @Test
    void P6_the_exception_is_recorded_for_a_failed_task_but_not_for_a_cancelled_task() throws Exception {
        var started = new CountDownLatch(1);

        FlightRecording recorded = FlightRecording.during(
                ALL,
                () -> assertThat(catchThrowable(() -> CRAWL.withLimit(2).map(List.of(0, 1, 2), task -> {
                            if (task == 0) {
                                started.await();
                                throw new IOException("disk on fire");
                            }
                            started.countDown();
                            new CountDownLatch(1).await();
                            return task;
                        })))
                        .isInstanceOf(IOException.class));

        RecordedEvent failed = recorded.task("crawl/0");
        assertThat(failed.getString("outcome")).isEqualTo("failed");
        assertThat(failed.getClass("failure").getName()).isEqualTo("java.io.IOException");
        assertThat(failed.getString("message")).isEqualTo("disk on fire");
        RecordedEvent cancelled = recorded.task("crawl/1");
        assertThat(cancelled.getString("outcome")).isEqualTo("cancelled");
        assertThat(cancelled.getClass("failure")).isNull();
        assertThat(recorded.tasks()).hasSize(2);
        RecordedEvent run = recorded.run("crawl");
        assertThat(counts(run)).containsExactly(0L, 1L, 1L, 1L);
        assertThat(run.getString("cause")).isEqualTo("java.io.IOException: disk on fire");
    }

    @Test
    void a_task_event_includes_the_number_of_attempts() throws Exception {
        var attempts = new AtomicInteger();

        FlightRecording recorded = FlightRecording.during(ALL, () -> CRAWL.withRetry(Retry.times(2)).map(List.of(1), task -> {
            if (attempts.incrementAndGet() < 3) {
                throw new IOException("not yet");
            }
            return task;
        }));

        RecordedEvent task = recorded.task("crawl/0");
        assertThat(task.getInt("attempts")).isEqualTo(3);
        assertThat(task.getString("outcome")).isEqualTo("succeeded");
        assertThat(recorded.events()).hasSize(2);
    }

    @Test
    void a_hedged_task_is_recorded_as_one_event() throws Exception {
        var calls = new AtomicInteger();

        FlightRecording recorded = FlightRecording.during(ALL, () -> host.call(() -> CRAWL.withHedge(ofSeconds(1)).map(List.of(1), task -> {
            if (calls.incrementAndGet() == 1) {
                host.advance(ofSeconds(1));
                new CountDownLatch(1).await();
            }
            return task;
        })));

        assertThat(calls).hasValue(2);
        assertThat(recorded.events()).hasSize(2);
        assertThat(recorded.task("crawl/0").getString("outcome")).isEqualTo("succeeded");
    }

    @Test
    void a_task_event_includes_how_long_the_task_waited_to_start() throws Exception {
        FlightRecording recorded = FlightRecording.during(ALL, () -> host.call(() -> CRAWL.map(List.of(1, 2, 3), task -> {
            host.advance(ofSeconds(1));
            return task;
        })));

        assertThat(recorded.tasks())
                .extracting(task -> task.getDuration("waited"))
                .containsExactlyInAnyOrder(Duration.ZERO, ofSeconds(1), ofSeconds(2));
    }

    @Test
    void an_absent_limit_and_an_unknown_task_count_are_recorded_as_minus_one() throws Exception {
        var endless = Stream.generate(() -> 1).iterator();

        FlightRecording recorded = FlightRecording.during(
                ALL,
                () -> assertThat(catchThrowable(() -> FanOut.unlimited().withName("crawl").forEach(endless, task -> {
                            throw new IOException("no");
                        })))
                        .isInstanceOf(IOException.class));

        assertThat(recorded.run("crawl").getInt("limit")).isEqualTo(-1);
        assertThat(counts(recorded.run("crawl"))).endsWith(-1L);
    }

    @Test
    void scopes_and_streams_are_recorded_as_runs() throws Exception {
        FlightRecording recorded = FlightRecording.during(ALL, () -> {
            CRAWL.withName("scope").scopeRun(scope -> scope.forkRun(() -> {}));
            try (var stream = CRAWL.withName("stream").stream(List.of(1, 2), task -> task)) {
                assertThat(stream.count()).isEqualTo(2);
            }
        });

        assertThat(counts(recorded.run("scope"))).startsWith(1L, 0L, 0L);
        assertThat(counts(recorded.run("stream"))).containsExactly(2L, 0L, 0L, 0L);
        assertThat(recorded.tasks())
                .extracting(task -> task.getString("name"))
                .containsExactlyInAnyOrder("scope/0", "stream/0", "stream/1");
    }

    // Stuck tasks

    @Test
    void P5_a_stuck_task_is_recorded_with_its_stack() throws Exception {
        FlightRecording recorded = FlightRecording.during(ALL, () -> runStuckTask(CRAWL));

        RecordedEvent stuck = recorded.ofType(FlightRecording.STUCK).getFirst();
        assertThat(stuck.getString("task")).isEqualTo("crawl/0");
        assertThat(stuck.getString("run")).isEqualTo("crawl");
        assertThat(stuck.getLong("runId")).isEqualTo(recorded.run("crawl").getLong("runId"));
        assertThat(stuck.getDuration("late")).isEqualTo(ofSeconds(5));
        assertThat(stuck.getThread("thread").getJavaName()).isEqualTo("crawl/0");
        assertThat(stuck.getString("stack").lines())
                .anyMatch(frame -> frame.contains("FlightRecorderTest.ignoreCancel(FlightRecorderTest.java:"));
        assertThat(recorded.ofType(FlightRecording.STUCK)).hasSize(1);
        assertThat(recorded.run("crawl").getString("cause")).startsWith("dev.braid.DeadlineExceededException: ");
    }

    @Test
    void P5_a_stuck_task_is_recorded_even_if_its_run_is_not() throws Exception {
        try (Recording recording = new Recording()) {
            runStuckTask(CRAWL.withTimeout(ofSeconds(1)), recording::start);

            FlightRecording recorded = FlightRecording.stop(recording);

            assertThat(recorded.runs()).as("runs that began before the recording").isEmpty();
            assertThat(recorded.ofType(FlightRecording.STUCK)).singleElement().satisfies(stuck -> {
                assertThat(stuck.getString("task")).isEqualTo("crawl/0");
                assertThat(stuck.getString("run")).isEqualTo("crawl");
                assertThat(stuck.getLong("runId")).isZero();
            });
        }
    }

    private void runStuckTask(FanOut policy) {
        runStuckTask(policy, () -> {});
    }

    private void runStuckTask(FanOut policy, Runnable before) {
        assertThat(catchThrowable(() -> host.call(() -> policy.withTimeout(ofSeconds(1)).map(List.of(1), task -> {
                    before.run();
                    ignoreCancel();
                    return task;
                }))))
                .isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void only_the_class_name_is_recorded_for_an_exception_whose_methods_throw() throws Exception {
        var failure = new UnprintableException();

        FlightRecording recorded = FlightRecording.during(
                ALL,
                () -> assertThat(catchThrowable(() -> CRAWL.map(List.of(1), task -> {
                            throw failure;
                        })) == failure).isTrue());

        assertThat(recorded.task("crawl/0").getClass("failure").getName()).isEqualTo("dev.braid.support.UnprintableException");
        assertThat(recorded.task("crawl/0").getString("message")).isNull();
        assertThat(recorded.run("crawl").getString("cause")).isEqualTo("dev.braid.support.UnprintableException");
    }

    private void ignoreCancel() {
        host.advance(ofSeconds(1));
        host.advance(ofSeconds(5));
    }

    // Recording settings

    @Test
    void by_default_only_tasks_of_at_least_ten_milliseconds_are_recorded() throws Exception {
        List<Integer> tasks = IntStream.range(0, 2_000).boxed().toList();

        FlightRecording recorded = FlightRecording.during(DEFAULT, () -> {
            CRAWL.withName("quick").forEach(tasks, task -> {});
            CRAWL.withName("slow").forEach(List.of(1), task -> Thread.sleep(11));
        });

        assertThat(counts(recorded.run("quick"))).containsExactly(2_000L, 0L, 0L, 0L);
        assertThat(recorded.task("slow/0").getDuration()).isGreaterThanOrEqualTo(ofMillis(10));
        assertThat(recorded.tasks())
                .hasSizeLessThan(2_000)
                .allSatisfy(task -> assertThat(task.getDuration()).isGreaterThanOrEqualTo(ofMillis(10)));
    }

    @Test
    void tasks_can_be_recorded_without_runs() throws Exception {
        FlightRecording recorded = FlightRecording.during(ONLY_TASKS, () -> CRAWL.forEach(List.of(1, 2), task -> {}));

        assertThat(recorded.tasks()).hasSize(2);
        assertThat(recorded.events()).hasSize(2);
    }

    @Test
    void an_observer_is_notified_of_tasks_even_if_task_events_are_disabled() throws Exception {
        var reported = new AtomicInteger();
        FanOut policy = CRAWL.withObserver(new Observer() {
            @Override
            public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
                reported.incrementAndGet();
            }
        });

        FlightRecording recorded = FlightRecording.during(ONLY_RUNS, () -> policy.forEach(List.of(1, 2), task -> {}));

        assertThat(reported).hasValue(2);
        assertThat(recorded.events()).hasSize(1);
    }

    @Test
    void a_run_that_started_before_the_recording_is_not_recorded() throws Exception {
        try (Recording recording = new Recording()) {
            recording.setSettings(new HashMap<>(ALL));
            CRAWL.forEach(List.of(1, 2), task -> {
                if (task == 1) {
                    recording.start();
                }
            });

            assertThat(FlightRecording.stop(recording).events()).isEmpty();
        }
    }

    // Effects of a recording on a run

    @Test
    void thread_state_set_by_an_observer_is_restored_before_the_ended_callback_even_during_a_recording() throws Exception {
        ThreadLocal<String> found = ThreadLocal.withInitial(() -> "nothing");
        List<String> atEnd = new ArrayList<>();
        FanOut policy = CRAWL.withObserver(Observers.ofTasks(task -> new Observer.OfTask() {
            @Override
            public Propagator.Restore enter() {
                found.set(task.name());
                return found::remove;
            }

            @Override
            public void ended(Outcome<?> outcome, Duration elapsed) {
                atEnd.add(found.get());
            }
        }));

        FlightRecording recorded = FlightRecording.during(
                ALL,
                () -> policy.forEach(List.of(1), task -> assertThat(found.get()).isEqualTo("crawl/0")));

        assertThat(atEnd).as("the value that ended() sees, which a recording must not change").containsExactly("nothing");
        assertThat(recorded.task("crawl/0").getString("outcome")).isEqualTo("succeeded");
    }

    // Pipelines

    @Test
    void only_a_pipeline_and_its_parallel_stages_are_recorded_as_runs() throws Exception {
        FlightRecording recorded = FlightRecording.during(ALL, () -> assertThat(Pipeline.from(List.of(1, 2))
                        .parallel(CRAWL.withName("one"), task -> task)
                        .merge(Pipeline.from(List.of(3, 4, 5)).parallel(CRAWL.withName("other"), task -> task))
                        .toList())
                .hasSize(5));

        assertThat(recorded.runs()).extracting(run -> run.getString("name")).containsExactlyInAnyOrder("pipeline", "one", "other");
        assertThat(counts(recorded.run("one"))).startsWith(2L);
        assertThat(counts(recorded.run("other"))).startsWith(3L);
        assertThat(recorded.task("pipeline/0").getString("outcome")).isEqualTo("succeeded");
    }

    @Test
    void all_tasks_of_a_stage_are_counted_even_if_only_run_events_are_enabled() throws Exception {
        List<Integer> tasks = IntStream.range(0, 100_000).boxed().toList();

        FlightRecording recorded = FlightRecording.during(
                ONLY_RUNS,
                () -> Pipeline.from(tasks).parallel(CRAWL, task -> task).forEach(task -> {}));

        assertThat(counts(recorded.run("crawl"))).startsWith(100_000L, 0L, 0L);
    }

    // Metadata

    @Test
    void events_have_a_category_and_labels_and_no_stack_trace() throws Exception {
        FlightRecording recorded = FlightRecording.during(ALL, () -> runStuckTask(CRAWL));

        assertThat(recorded.events()).hasSize(3).allSatisfy(event -> {
            assertThat(event.getEventType().getCategoryNames()).containsExactly("Braid");
            assertThat(event.getEventType().getLabel()).isNotEmpty();
            assertThat(event.getEventType().getDescription()).isNotEmpty();
            assertThat(event.getStackTrace()).isNull();
            assertThat(event.getFields()).allSatisfy(field -> assertThat(field.getLabel()).isNotEmpty());
        });
    }
}
