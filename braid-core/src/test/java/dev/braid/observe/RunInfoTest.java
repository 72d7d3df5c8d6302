package dev.braid.observe;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.RunInfo;
import dev.braid.RunInfo.TaskInfo;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.ManualHost;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import dev.braid.support.UnprintableException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;

/** Tests the information about active runs. Other tests may run at the same time, so each run here has a unique name. */
class RunInfoTest {

    private static final ScopedValue<String> LOCALE = ScopedValue.newInstance();

    private final ManualHost host = new ManualHost();

    private static List<RunInfo> running(String name) {
        return FanOut.running().stream().filter(run -> run.name().equals(name)).toList();
    }

    private static RunInfo only(String name) {
        assertThat(running(name)).hasSize(1);
        return running(name).getFirst();
    }

    private static List<Integer> tasks(int number) {
        return IntStream.range(0, number).boxed().toList();
    }

    private static List<Long> indices(RunInfo run) {
        return run.tasks().stream().map(TaskInfo::index).sorted().toList();
    }

    @Test
    void a_run_reports_its_form_and_progress() throws Exception {
        FanOut policy = FanOut.limit(1).withName("far").toleratingAll();
        var captured = new ArrayList<RunInfo>();
        policy.outcomes(tasks(7), i -> {
            if (i == 0) {
                throw new IOException("disk on fire");
            }
            if (i == 3) {
                captured.add(only("far"));
            }
            return i;
        });

        assertThat(captured).singleElement().satisfies(run -> {
            assertThat(run.form()).isEqualTo("outcomes");
            assertThat(run.limit()).isEqualTo(OptionalInt.of(1));
            assertThat(run.failed()).isOne();
            assertThat(run.succeeded()).isEqualTo(2);
            assertThat(run.cancelled()).isZero();
            assertThat(indices(run)).containsExactly(3L);
            assertThat(run.waiting()).hasValue(3);
            assertThat(run.cause()).isEmpty();
            assertThat(run.around()).isEmpty();
            assertThat(run.pull()).isEmpty();
        });
    }

    @Test
    void a_task_reports_its_thread_and_stack() throws Exception {
        var asleep = new CountDownLatch(1);
        var checked = new CountDownLatch(1);
        FanOut.unlimited().withName("stack").forEach(tasks(2), i -> {
            if (i == 0) {
                sleepUntil(checked, asleep);
                return;
            }
            asleep.await();
            TaskInfo sleeper = only("stack").tasks().stream()
                    .filter(task -> task.index() == 0)
                    .findFirst()
                    .orElseThrow();
            assertThat(sleeper.name()).isEqualTo("stack/0");
            assertThat(sleeper.thread().getName()).isEqualTo("stack/0");
            assertThat(sleeper.stack()).extracting(StackTraceElement::getMethodName).contains("sleepUntil");
            assertThat(sleeper.cancelled()).isFalse();
            assertThat(sleeper.age()).isPositive();
            checked.countDown();
        });
    }

    private static void sleepUntil(CountDownLatch checked, CountDownLatch asleep) throws InterruptedException {
        asleep.countDown();
        checked.await();
    }

    @Test
    void finished_runs_are_not_listed() throws Exception {
        FanOut policy = FanOut.limit(2).withName("gone");
        policy.forEach(tasks(3), _ -> {});
        policy.scopeRun(scope -> scope.forkRun(() -> {}));
        policy.stream(tasks(3), i -> i).forEach(_ -> {});
        assertThatThrownBy(() -> policy.forEach(tasks(3), _ -> {
            throw new IOException();
        })).isInstanceOf(IOException.class);
        Pipeline.from(tasks(3)).parallel(policy, i -> i).under(policy).forEach(_ -> {});

        assertThat(running("gone")).isEmpty();
    }

    /** Two threads race to remove the run from the list: the worker that closes the crew, and the caller when it stops waiting. */
    @RepeatedTest(50)
    void a_run_is_not_listed_after_its_call_has_returned() throws Exception {
        FanOut policy = FanOut.limit(2).withName("returned");
        for (int i = 0; i < 100; i++) {
            policy.forEach(tasks(2), _ -> {});
            assertThat(running("returned")).isEmpty();
        }
    }

    @Test
    void a_run_is_listed_with_the_same_id_that_observers_see() throws Exception {
        List<Long> observed = Collections.synchronizedList(new ArrayList<>());
        List<Long> found = Collections.synchronizedList(new ArrayList<>());
        FanOut policy = FanOut.limit(1).withName("id").withObserver(new Observer() {
            @Override
            public void runStarted(Run run) {
                observed.add(run.id());
            }
        });
        for (int i = 0; i < 3; i++) {
            policy.forEach(tasks(1), _ -> found.add(only("id").id()));
        }

        assertThat(found).doesNotHaveDuplicates().isEqualTo(observed);
    }

    @Test
    void a_run_without_observers_has_a_stable_id() throws Exception {
        Set<Long> ids = ConcurrentHashMap.newKeySet();
        for (int i = 0; i < 3; i++) {
            FanOut.limit(1).withName("own").forEach(tasks(3), _ -> ids.add(only("own").id()));
        }

        assertThat(ids).hasSize(3);
    }

    // Ages and sorting

    @Test
    void a_run_and_its_first_task_have_the_same_age() throws Exception {
        host.run(() -> FanOut.unlimited().withName("aged").forEach(tasks(2).iterator(), i -> {
            if (i == 0) {
                host.advance(ofSeconds(5));
                RunInfo run = only("aged");
                assertThat(run.age()).isEqualTo(ofSeconds(5));
                assertThat(run.tasks().getFirst().age()).isEqualTo(ofSeconds(5));
            }
        }));
    }

    @Test
    void the_age_of_a_later_task_is_measured_from_its_own_start() throws Exception {
        host.run(() -> FanOut.limit(1).withName("second").forEach(tasks(4), _ -> {
            host.advance(ofSeconds(3));
            assertThat(only("second").tasks().getFirst().age()).isEqualTo(ofSeconds(3));
        }));
    }

    @Test
    void the_age_of_a_task_excludes_waiting_for_the_iterator() throws Exception {
        var ages = new ArrayList<Duration>();
        Iterator<Integer> slow = Stream.iterate(0, i -> i < 3, i -> i + 1).peek(_ -> host.advance(ofSeconds(60))).iterator();
        host.run(() -> FanOut.limit(1).withName("pulled").forEach(slow, _ -> {
            host.advance(ofSeconds(1));
            ages.add(only("pulled").tasks().getFirst().age());
        }));

        assertThat(ages).containsExactly(ofSeconds(1), ofSeconds(1), ofSeconds(1));
    }

    @Test
    void with_an_observer_the_age_of_each_task_is_exact() throws Exception {
        host.run(() -> FanOut.limit(1).withName("timed").withObserver(new Observer() {}).forEach(tasks(2_000), _ -> {
            host.advance(ofSeconds(1));
            assertThat(only("timed").tasks().getFirst().age()).isEqualTo(ofSeconds(1));
        }));
    }

    @Test
    void runs_and_tasks_are_sorted_by_age() throws Exception {
        var all = new CountDownLatch(3);
        var checked = new CountDownLatch(1);
        host.run(() -> FanOut.limit(1).withName("old").forEach(tasks(1), _ -> {
            host.advance(ofSeconds(1));
            FanOut.limit(1).withName("young").scopeRun(scope -> {
                host.advance(ofSeconds(1));
                FanOut unlimited = FanOut.unlimited().withName("youngest");
                unlimited.forEach(tasks(3), i -> {
                    if (i == 2) {
                        host.advance(ofSeconds(1));
                    }
                    all.countDown();
                    all.await();
                    if (i == 0) {
                        assertThat(FanOut.running()).extracting(RunInfo::name).containsSubsequence("old", "young", "youngest");
                        assertThat(only("youngest").tasks()).extracting(TaskInfo::age).isSortedAccordingTo((a, b) -> b.compareTo(a));
                        checked.countDown();
                    }
                    checked.await();
                });
            });
        }));
    }

    // The enclosing run

    @Test
    void a_nested_run_reports_its_enclosing_run() throws Exception {
        FanOut.limit(1).withName("outer").withTaskTimeout(ofSeconds(1_000)).forEach(tasks(1), _ -> Context.shielded().run(() ->
                FanOut.limit(1).withName("inner").forEach(tasks(1), _ ->
                        assertThat(only("inner").around()).hasValue(only("outer").id()))));
    }

    @Test
    void a_run_reports_no_enclosing_run_after_the_enclosing_run_has_finished() throws Exception {
        var stream = new ArrayList<Stream<OptionalLong>>();
        FanOut.limit(1).withName("ended").forEach(tasks(1), _ -> stream.add(
                FanOut.limit(1).withName("outlasts").stream(tasks(1), _ -> only("outlasts").around())));
        try (Stream<OptionalLong> results = stream.getFirst()) {
            assertThat(results).containsExactly(OptionalLong.empty());
        }
    }

    // Cancelled tasks

    @Test
    void a_cancelled_task_that_keeps_running_is_listed_with_the_cancellation_cause() throws Exception {
        var failure = new IOException("disk on fire");
        var ignoringCancel = new CountDownLatch(1);
        var shown = new AtomicBoolean();
        assertThatThrownBy(() -> FanOut.unlimited().withName("deaf").forEach(tasks(2), i -> {
            if (i == 1) {
                ignoringCancel.await();
                throw failure;
            }
            ignoringCancel.countDown();
            while (!Thread.interrupted()) {
                Polling.pause();
            }
            RunInfo run = only("deaf");
            shown.set(run.tasks().stream().anyMatch(task -> task.index() == 0 && task.cancelled())
                    && run.cause().equals(Optional.of(failure)));
        })).isSameAs(failure);

        assertThat(shown).isTrue();
    }

    // Sources of tasks

    @Test
    void a_thread_that_is_blocked_in_the_input_iterator_is_reported() throws Exception {
        var blocked = new CountDownLatch(1);
        var checked = new CountDownLatch(1);
        Iterator<Integer> source = new Iterator<>() {
            private int given;

            @Override
            public boolean hasNext() {
                if (given == 1) {
                    blocked.countDown();
                    awaitOrFail(checked);
                }
                return given < 1;
            }

            @Override
            public Integer next() {
                return given++;
            }
        };
        FanOut.limit(2).withName("source").forEach(source, _ -> {
            blocked.await();
            RunInfo run = only("source");
            checked.countDown();
            assertThat(run.tasks()).extracting(TaskInfo::name).containsExactly("source/0");
            assertThat(run.waiting()).isEmpty();
            assertThat(run.pull()).hasValueSatisfying(pull -> {
                assertThat(pull.stack()).extracting(StackTraceElement::getMethodName).contains("hasNext");
                assertThat(pull.thread().getName()).isEqualTo("source");
            });
        });
    }

    @Test
    void a_thread_that_is_fetching_the_next_element_is_not_listed_as_a_task() throws Exception {
        var captured = new ArrayList<String>();
        Iterator<Integer> looking = Stream.iterate(0, i -> i < 3, i -> i + 1)
                .peek(_ -> captured.add(only("next").tasks().size() + " " + only("next").pull().isPresent()))
                .iterator();
        FanOut.limit(1).withName("next").forEach(looking, _ -> {});

        assertThat(captured).containsExactly("0 true", "0 true", "0 true");
    }

    // Forms

    @Test
    void a_scope_reports_the_number_of_waiting_forks() throws Exception {
        FanOut.limit(1).withName("scope").scopeRun(scope -> {
            var asleep = new CountDownLatch(1);
            var checked = new CountDownLatch(1);
            scope.forkRun(() -> {
                asleep.countDown();
                checked.await();
            });
            scope.forkRun(() -> {});
            scope.forkRun(() -> {});
            asleep.await();
            RunInfo run = only("scope");
            checked.countDown();

            assertThat(run.form()).isEqualTo("scopeRun");
            assertThat(run.waiting()).hasValue(2);
            assertThat(indices(run)).containsExactly(0L);
        });
    }

    @Test
    void a_stream_is_listed_from_its_first_read_until_it_is_closed() {
        var last = new CountDownLatch(1);
        Iterator<Integer> endless = Stream.iterate(0, i -> i + 1).iterator();
        try (Stream<Integer> stream = FanOut.limit(1).withName("stream").stream(endless, i -> {
            if (i > 0) {
                last.await();
            }
            return i;
        })) {
            assertThat(running("stream")).isEmpty();
            assertThat(stream.iterator().next()).isZero();
            assertThat(only("stream").form()).isEqualTo("stream");
            assertThat(only("stream").succeeded()).isOne();
        }
        assertThat(running("stream")).isEmpty();
    }

    @Test
    void P1_a_leaked_stream_is_no_longer_listed_after_garbage_collection() throws InterruptedException {
        var started = new AtomicInteger();
        loseStream(started);
        while (!running("lost").isEmpty()) {
            System.gc();
            Thread.onSpinWait();
        }

        assertThat(running("lost")).isEmpty();
        assertThat(started).as("tasks: one for the result that was read, two for the window").hasValueLessThanOrEqualTo(3);
    }

    /** Leaks a stream after reading one result. Without a reader, the window fills up, so none of the stream's threads is running. */
    private static void loseStream(AtomicInteger started) {
        Iterator<Integer> endless = Stream.iterate(0, i -> i + 1).iterator();
        Stream<Integer> stream = FanOut.limit(1).withName("lost").stream(endless, i -> {
            started.incrementAndGet();
            return i;
        });
        assertThat(stream.iterator().next()).isZero();
        assertThat(only("lost").id()).isPositive();
    }

    @Test
    void a_pipeline_and_each_parallel_stage_are_listed_as_runs() throws Exception {
        var captured = ConcurrentHashMap.<String>newKeySet();
        Pipeline.from(tasks(1)).parallel(FanOut.limit(3).withName("stage"), i -> {
            RunInfo stage = only("stage");
            captured.add(stage.form() + " in " + FanOut.running().stream()
                    .filter(run -> stage.around().equals(OptionalLong.of(run.id())))
                    .map(run -> run.name() + ", " + run.form())
                    .toList());
            return i;
        }).toList();

        assertThat(captured).containsExactly("stage in [pipeline, Pipeline.toList]");
    }

    @Test
    void the_attempts_of_a_hedged_task_are_listed_as_a_nested_run() throws Exception {
        var both = new CyclicBarrier(2);
        var checked = new CountDownLatch(1);
        FanOut.limit(1).withName("hedged").withHedge(Duration.ofNanos(1)).forEach(tasks(1), _ -> {
            if (both.await() != 0) {
                checked.await();
                return;
            }
            RunInfo attempts = only("hedged/0");
            RunInfo around = only("hedged");
            checked.countDown();
            assertThat(attempts.form()).isEqualTo("hedge");
            assertThat(attempts.around()).hasValue(around.id());
            assertThat(attempts.tasks()).extracting(TaskInfo::name).containsExactlyInAnyOrder("hedged/0/0", "hedged/0/1");
            assertThat(around.tasks()).extracting(TaskInfo::name).containsExactly("hedged/0");
        });
    }

    @Test
    void runs_in_virtual_time_are_listed() {
        Simulation.inManySchedules(simulation -> FanOut.limit(2).withName("virtual").forEach(tasks(3), _ -> {
            Simulation.sleep(7);
            assertThat(only("virtual").tasks().getFirst().age()).isEqualTo(ofSeconds(7));
        }));
    }

    // Text output

    @Test
    void toString_reads_like_a_thread_dump() throws Exception {
        var text = new ArrayList<String>();
        host.run(() -> FanOut.limit(1).withName("text").withTimeout(ofSeconds(99)).forEach(tasks(3), i -> {
            host.advance(Duration.ofMillis(12_400));
            if (i == 1) {
                text.add(only("text").toString().replaceAll("run \\d+", "run N").replaceAll("#\\d+", "#N"));
            }
        }));

        assertThat(text.getFirst().lines().limit(2)).containsExactly(
                "text: forEach, limit 1, 24.8 s, run N; 1 succeeded, 1 running, 1 waiting",
                "    text/1, 12.4 s, thread #N");
        assertThat(text.getFirst().lines().skip(2))
                .allMatch(line -> line.startsWith("        at "))
                .anyMatch(line -> line.contains("RunInfoTest.only("))
                .noneMatch(line -> line.contains("internal.crew.Worker"));
    }

    @Test
    void the_stack_of_a_task_ends_with_its_function() throws Exception {
        FanOut plain = FanOut.limit(1).withName("function");
        List<FanOut> policies = List.of(
                plain,
                plain.withTaskTimeout(ofSeconds(99)).withRetry(Retry.times(1)).withPermits(Permits.of(1)).withRate(Rate.of(9, ofSeconds(1))),
                plain.withLimitPer(i -> i, 1),
                plain.withScopedValues(LOCALE));
        for (FanOut policy : policies) {
            var text = new ArrayList<String>();
            ScopedValue.where(LOCALE, "de").call(() -> {
                policy.map(tasks(1), _ -> text.add(only("function").toString()));
                policy.forEach(tasks(1), _ -> text.add(only("function").toString()));
                policy.scopeRun(scope -> scope.forkRun(() -> text.add(only("function").toString())));
                return null;
            });

            assertThat(text).hasSize(3).extracting(run -> run.lines().toList().getLast())
                    .allSatisfy(line -> assertThat(line).contains("RunInfoTest.lambda$the_stack_of_a_task_ends_with_its_function"));
        }
    }

    @Test
    void the_stack_of_a_task_that_waits_for_permits_shows_the_wait() throws Exception {
        var permits = Permits.of(1);
        var taken = new CountDownLatch(1);
        var text = new ArrayList<String>();
        FanOut.unlimited().all(
                () -> permits.call(() -> {
                    taken.countDown();
                    while (permits.waiting() == 0) {
                        Polling.pause();
                    }
                    return text.add(only("waits").toString());
                }),
                () -> {
                    taken.await();
                    return FanOut.limit(1).withName("waits").withPermits(permits).map(tasks(1), i -> i);
                },
                (first, _) -> first);

        assertThat(text.getFirst()).containsPattern("at dev.braid.internal.+\\bPermit");
    }

    @Test
    void a_cause_whose_methods_throw_does_not_break_toString() throws Exception {
        var text = new ArrayList<String>();
        FanOut.limit(1).withName("silent").scopeRun(scope -> scope.forkRun(() -> {
            scope.cancel(new UnprintableException());
            text.add(only("silent").toString());
        }));

        assertThat(text.getFirst()).startsWith("silent: scopeRun, ").contains("; cancelled: dev.braid.support.UnprintableException\n");
    }
}
