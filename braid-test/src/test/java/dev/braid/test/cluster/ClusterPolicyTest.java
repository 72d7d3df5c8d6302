package dev.braid.test.cluster;

import static dev.braid.test.BraidAssertions.assertRecorded;
import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.RecordingObserver;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.io.Serializable;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;

/** A policy's options apply across the whole cluster rather than per member. */
@ExtendWith(Journal.class)
class ClusterPolicyTest {

    private static final Permits PERMITS = Permits.of(2);

    private static Integer workASecond(Integer number) throws Exception {
        return Journal.record(() -> {
            Context.sleep(ofSeconds(1));
            return number;
        });
    }

    // Limits

    @VirtualTimeTest
    void P8_the_limit_counts_the_tasks_of_all_members() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        CALLS.withLimit(5).on(cluster).map(numbers(20), ClusterPolicyTest::workASecond);

        assertThat(Journal.maxAtOnce()).isEqualTo(5);
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(4_500));
    }

    @VirtualTimeTest
    void P8_a_member_runs_as_many_tasks_at_once_as_it_has_slots() throws Exception {
        TestCluster cluster = Members.ofSlots(3, "a", "b");

        CALLS.on(cluster).map(numbers(24), ClusterPolicyTest::workASecond);

        assertThat(Journal.maxAtOncePer(Journal.Entry::member)).containsOnly(Map.entry("a", 3L), Map.entry("b", 3L));
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(4_500));
    }

    @VirtualTimeTest
    void withOrderPer_is_rejected_because_a_lost_member_could_break_the_order() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        assertThatIllegalStateException()
                .isThrownBy(() -> CALLS.withOrderPer((Integer number) -> number % 2).on(cluster))
                .withMessageContainingAll("a lost member's task can finish after its successors", "withLimitPer(key, 1)");
    }

    @VirtualTimeTest
    void P8_the_per_key_limit_applies_across_members() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        CALLS.withLimitPer((Integer number) -> number % 3, 2).on(cluster).map(numbers(18), ClusterPolicyTest::workASecond);

        assertThat(Journal.maxAtOncePer(entry -> entry.index() % 3).values()).containsOnly(2L);
    }

    @VirtualTimeTest
    void P8_a_collection_sorted_by_key_keeps_all_keys_busy() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        CALLS.withLimit(8).withLimitPer((Integer number) -> number / 20, 2).on(cluster).map(numbers(80), ClusterPolicyTest::workASecond);

        assertThat(Journal.maxAtOncePer(entry -> entry.index() / 20).values()).containsOnly(2L);
        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(11));
    }

    @VirtualTimeTest
    void P8_an_unlimited_run_looks_ahead_beyond_the_default_window_until_the_members_are_busy() {
        TestCluster cluster = Members.ofSlots(1, "a", "b");
        var unstarted = new AtomicInteger();

        assertThatThrownBy(() -> CALLS.withLimitPer((Integer number) -> Math.max(number, 8_999), 1)
                        .withTimeout(ofMillis(500))
                        .handlingUnstarted(Integer.class, _ -> unstarted.incrementAndGet())
                        .on(cluster)
                        .map(numbers(9_010), ClusterPolicyTest::workASecond))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(Journal.maxAtOnce()).isEqualTo(2);
        assertThat(unstarted).hasValue(9_010 - 2);
    }

    @VirtualTimeTest
    void P8_deferred_elements_of_an_iterator_count_against_the_capacity_of_the_members() {
        TestCluster cluster = Members.ofSlots(2, "a", "b");
        var taken = new AtomicInteger();

        assertThatThrownBy(() -> CALLS.withLimitPer(_ -> "host", 1)
                        .withTimeout(ofMillis(500))
                        .on(cluster)
                        .map(Stream.generate(taken::incrementAndGet).iterator(), ClusterPolicyTest::workASecond))
                .isInstanceOf(DeadlineExceededException.class);

        assertThat(taken).hasValue(4);
    }

    @VirtualTimeTest
    void the_caller_holds_the_permits_while_members_run_the_tasks() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        List<Integer> inUse = CALLS.withPermits(PERMITS).on(cluster).map(numbers(6), number -> Journal.record(() -> {
            Context.sleep(ofSeconds(1));
            return PERMITS.inUse();
        }));

        assertThat(inUse).allMatch(permits -> permits > 0 && permits <= 2);
        assertThat(Journal.maxAtOnce()).isEqualTo(2);
        assertThat(PERMITS.inUse()).isZero();
    }

    @VirtualTimeTest
    void a_cost_function_runs_on_the_caller_and_receives_the_values_of_a_map() throws Exception {
        FanOut weighted = CALLS.withPermits(PERMITS.weighing(String::length));

        assertThat(weighted.on(Members.ofSlots(4, "a")).map(Map.of(1, "ab"), _ -> PERMITS.inUse())).containsEntry(1, 2);
    }

    @VirtualTimeTest
    void a_rate_limit_applies_across_all_members() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        CALLS.withRate(Rate.of(1, ofSeconds(1))).on(cluster).map(numbers(5), ClusterPolicyTest::workASecond);

        List<Journal.Entry> begun = Journal.entries();
        for (int i = 0; i < begun.size(); i++) {
            assertThat(begun.get(i).start()).isBetween(ofSeconds(i), ofSeconds(i).plusMillis(100));
        }
    }

    // Attempts

    @VirtualTimeTest
    void a_retry_predicate_receives_the_results_of_remote_functions() throws Exception {
        Set<Object> received = ConcurrentHashMap.newKeySet();
        var remote = CALLS.withRetry(Retry.times(1).onResult(result -> !received.add(result))).on(Members.ofSlots(4, "a", "b"));

        remote.map(Map.of("one", 1, "two", 2), number -> number * 10);
        Pipeline.of(3, 4).parallel(remote, number -> number * 10).toList();

        assertThat(received).containsExactlyInAnyOrder(10, 20, 30, 40);
    }

    @VirtualTimeTest
    void a_failed_task_is_retried_after_the_backoff() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        List<Outcome<String>> outcomes = CALLS.withRetry(Retry.times(3).backoff(ofSeconds(10)))
                .on(cluster)
                .outcomes(List.of("x"), task -> Journal.record(() -> {
                    if (Journal.entries().size() < 3) {
                        throw new IOException("down");
                    }
                    return task;
                }));

        assertThat(outcomes).containsExactly(new Outcome.Success<>("x", 3));
        assertThat(Journal.entries()).extracting(entry -> entry.start().toSeconds()).containsExactly(0L, 10L, 20L);
    }

    @VirtualTimeTest
    void only_the_task_that_exceeds_its_timeout_fails() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        List<Outcome<Integer>> outcomes = CALLS.withTaskTimeout(ofMillis(2_500)).on(cluster).outcomes(List.of(1, 2, 3), seconds -> {
            Context.sleep(ofSeconds(seconds));
            return seconds;
        });

        assertThat(outcomes.subList(0, 2)).containsExactly(new Outcome.Success<>(1), new Outcome.Success<>(2));
        assertThat(outcomes.get(2)).isInstanceOfSatisfying(Outcome.Failure.class, failure -> assertThat(failure.exception())
                .isInstanceOfSatisfying(TaskTimeoutException.class, e -> assertThat(e.timeout()).isEqualTo(ofMillis(2_500))));
        assertThat(VirtualTime.elapsed()).isBetween(ofMillis(2_500), ofMillis(2_700));
    }

    @VirtualTimeTest
    void a_task_that_times_out_can_be_retried() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        List<String> results = CALLS.withTaskTimeout(ofSeconds(1)).withRetry(Retry.times(1).onTimeout()).on(cluster).map(List.of("x"), task ->
                Journal.record(() -> {
                    Context.sleep(ofSeconds(Journal.entries().size() == 1 ? 60 : 0));
                    return task;
                }));

        assertThat(results).containsExactly("x");
        assertThat(Journal.entries()).hasSize(2);
    }

    @VirtualTimeTest(schedules = 20)
    void a_hedged_attempt_runs_on_another_member_and_the_slower_attempt_is_cancelled() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b", "c");

        List<String> results = CALLS.withHedge(ofSeconds(1)).on(cluster).map(List.of("x", "y"), task -> Journal.record(() -> {
            boolean first = Journal.entries().size() <= 2;
            Context.sleep(ofSeconds(first ? 60 : 1));
            return first ? "late" : task;
        }));

        assertThat(results).containsExactly("x", "y");
        for (int task = 0; task < 2; task++) {
            long index = task;
            assertThat(Journal.entries().stream().filter(entry -> entry.index() == index).map(Journal.Entry::member))
                    .hasSize(2)
                    .doesNotHaveDuplicates();
        }
        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(2_500));
        assertThat(Journal.running()).isEmpty();
    }

    // Deadline

    @VirtualTimeTest(schedules = 20)
    void P9_the_deadline_cancels_the_remote_tasks() {
        TestCluster cluster = Members.ofSlots(1, "a", "b");

        assertThatThrownBy(() -> CALLS.withTimeout(ofMillis(1_500)).on(cluster).map(numbers(6), ClusterPolicyTest::workASecond))
                .hasMessageContaining("still running: calls/").hasMessageContaining(" ms, at a)").hasMessageContaining(" ms, at b)")
                .isInstanceOfSatisfying(DeadlineExceededException.class, e -> {
                    assertThat(e.done()).isEqualTo(2);
                    assertThat(e.running()).hasSize(2);
                    assertThat(e.waiting()).hasValue(2);
                });

        assertThat(Journal.entries()).hasSize(4);
        assertThat(Journal.running()).isEmpty();
        assertThat(VirtualTime.elapsed()).isBetween(ofMillis(1_500), ofMillis(1_700));
    }

    // Results and reports

    @VirtualTimeTest
    void P8_a_slow_stream_reader_applies_backpressure() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        try (Stream<Integer> results = CALLS.withLimit(3).withWindow(5).on(cluster).stream(numbers(100), ClusterPolicyTest::workASecond)) {
            Iterator<Integer> reader = results.iterator();
            reader.next();
            Context.sleep(ofSeconds(60));
            assertThat(Journal.entries()).hasSizeBetween(5, 6);
        }
    }

    @VirtualTimeTest
    void P7_collect_runs_at_most_one_window_ahead_of_a_slow_task() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");

        List<Integer> results = CALLS.withLimit(3).withWindow(5).on(cluster).collect(
                numbers(20),
                number -> Journal.record(() -> {
                    Context.sleep(ofSeconds(number == 0 ? 60 : 1));
                    return number;
                }),
                Collectors.toList());

        assertThat(results).isEqualTo(numbers(20));
        assertThat(Journal.entries().stream().filter(entry -> entry.start().compareTo(ofSeconds(60)) < 0)).hasSize(5);
    }

    @VirtualTimeTest
    void observers_see_a_remote_run_as_if_it_were_local() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        var observer = new RecordingObserver();

        CALLS.withLimit(3).withObserver(observer).on(cluster).outcomes(numbers(10), number -> {
            Context.sleep(ofSeconds(1));
            return 12 / (number - 4);
        });

        assertRecorded(observer).runs(1).started(10).allEnded().withinLimits().noneStuck().outcomes().succeeded(9).failed(1);
        assertThat(observer.recording().ended()).extracting(ended -> ended.elapsed()).allMatch(elapsed -> elapsed.compareTo(ofSeconds(1)) >= 0);
    }

    private record Connection(int number) implements Serializable, AutoCloseable {

        private static final Set<Integer> CLOSED = new HashSet<>();

        @Override
        public void close() {
            CLOSED.add(number);
        }
    }

    @VirtualTimeTest
    void discarded_results_are_closed_on_the_caller() {
        TestCluster cluster = TestCluster.of("a", "b");
        Connection.CLOSED.clear();

        assertThatThrownBy(() -> CALLS.closingDiscarded().on(cluster).map(numbers(6), number -> {
                    Context.sleep(ofSeconds(number));
                    if (number == 4) {
                        throw new IOException("disk on fire");
                    }
                    return new Connection(number);
                }))
                .isInstanceOf(IOException.class);

        assertThat(Connection.CLOSED).containsExactly(0, 1, 2, 3);
    }

    // Many tasks

    private static Iterator<Integer> endless(AtomicInteger taken) {
        return Stream.generate(taken::incrementAndGet).limit(1_000_000_000).iterator();
    }

    @VirtualTimeTest
    void P8_with_slow_tasks_an_iterator_is_read_only_as_slots_become_free() throws Exception {
        TestCluster cluster = Members.ofSlots(4, "a", "b");
        var taken = new AtomicInteger();

        try (Stream<Integer> results = CALLS.on(cluster).stream(endless(taken), ClusterPolicyTest::workASecond)) {
            Iterator<Integer> reader = results.iterator();
            for (int read = 1; read <= 40; read++) {
                reader.next();
                assertThat(taken.get() - read).isLessThanOrEqualTo(2 * 8);
            }
        }
    }

    @VirtualTimeTest
    void P8_with_short_tasks_the_read_ahead_on_a_huge_iterator_is_bounded() throws Exception {
        TestCluster cluster = TestCluster.of("a", "b");
        var taken = new AtomicInteger();
        var maxAhead = new AtomicInteger();

        try (Stream<Integer> results = CALLS.on(cluster).stream(endless(taken), number -> number)) {
            Iterator<Integer> reader = results.iterator();
            for (int read = 1; read <= 10_000; read++) {
                reader.next();
                maxAhead.accumulateAndGet(taken.get() - read, Math::max);
            }
        }

        assertThat(maxAhead).hasValueLessThan(10_000);
    }
}
