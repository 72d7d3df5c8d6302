package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the sequential stages, which are fused to run on one thread and process one element at a time. */
class FusedStagesTest {

    private final AtomicInteger requested = new AtomicInteger();

    /** Emits the infinite sequence 0, 1, 2 and so on. */
    private Pipeline<Integer> endless() {
        return Pipeline.from(IntStream.generate(requested::getAndIncrement).iterator());
    }

    @Test
    void map_applies_its_function_to_each_element() throws Exception {
        assertThat(upTo(4).map(i -> "a" + i).toList()).containsExactly("a0", "a1", "a2", "a3");
    }

    @Test
    void filter_keeps_the_accepted_elements() throws Exception {
        assertThat(upTo(7).filter(i -> i % 3 == 0).toList()).containsExactly(0, 3, 6);
        assertThat(upTo(7).filter(_ -> false).toList()).isEmpty();
    }

    @Test
    void flatMap_runs_its_inner_pipelines_sequentially_and_lazily() throws Exception {
        List<String> events = new ArrayList<>();

        List<Integer> first = endless()
                .peek(i -> events.add("begin " + i))
                .flatMap(i -> upTo(i).peek(j -> events.add(i + "/" + j)))
                .take(3)
                .toList();

        assertThat(first).containsExactly(0, 0, 1);
        assertThat(events).containsExactly("begin 0", "begin 1", "1/0", "begin 2", "2/0", "2/1");
    }

    @Test
    void flatMap_and_filter_do_not_recurse_over_skipped_elements() throws Exception {
        assertThat(upTo(100_000).flatMap(_ -> Pipeline.<Integer>empty()).count()).isZero();
        assertThat(upTo(100_000).filter(_ -> false).count()).isZero();
    }

    static Stream<Arguments> taken() {
        return Stream.of(
                Arguments.of(0L, List.of(), 0),
                Arguments.of(1L, List.of(0), 1),
                Arguments.of(3L, List.of(0, 1, 2), 3));
    }

    @ParameterizedTest
    @MethodSource("taken")
    void take_reads_no_further_than_its_limit(long max, List<Integer> elements, int asking) throws Exception {
        assertThat(endless().take(max).toList()).isEqualTo(elements);
        assertThat(requested).hasValue(asking);
    }

    @Test
    void take_emits_all_elements_of_a_shorter_pipeline() throws Exception {
        assertThat(upTo(3).take(Long.MAX_VALUE).toList()).containsExactly(0, 1, 2);
        assertThat(upTo(3).take(3).toList()).containsExactly(0, 1, 2);
    }

    @Test
    void takeWhile_stops_at_the_first_rejected_element() throws Exception {
        assertThat(endless().takeWhile(i -> i != 3).toList()).containsExactly(0, 1, 2);
        assertThat(requested).hasValue(4);
        assertThat(upTo(3).takeWhile(_ -> true).count()).isEqualTo(3);
    }

    static Stream<Arguments> dropped() {
        return Stream.of(
                Arguments.of(0L, List.of(0, 1, 2)),
                Arguments.of(2L, List.of(2)),
                Arguments.of(3L, List.of()),
                Arguments.of(Long.MAX_VALUE, List.of()));
    }

    @ParameterizedTest
    @MethodSource("dropped")
    void drop_skips_the_first_elements(long count, List<Integer> rest) throws Exception {
        Pipeline<Integer> pipeline = upTo(3).drop(count);
        assertThat(pipeline.toList()).isEqualTo(rest);
        assertThat(pipeline.toList()).as("elements of the second run").isEqualTo(rest);
    }

    @Test
    void dropWhile_stops_dropping_and_testing_at_the_first_rejected_element() throws Exception {
        var requested = new AtomicInteger();

        List<Integer> rest = Pipeline.of(1, 2, 9, 1, 2)
                .dropWhile(i -> {
                    requested.incrementAndGet();
                    return i < 5;
                })
                .toList();

        assertThat(rest).containsExactly(9, 1, 2);
        assertThat(requested).hasValue(3);
        assertThat(upTo(3).dropWhile(_ -> true).count()).isZero();
    }

    @Test
    void scan_emits_the_running_result_after_each_element() throws Exception {
        Pipeline<String> pipeline = upTo(4).scan("x", (before, i) -> before + i);

        assertThat(pipeline.toList()).containsExactly("x0", "x01", "x012", "x0123");
        assertThat(pipeline.first()).as("the first element of the second run").contains("x0");
        assertThat(Pipeline.<Integer>empty().scan(0, Integer::sum).toList()).isEmpty();
    }

    @Test
    void an_element_that_fails_in_a_scan_leaves_the_result_unchanged() throws Exception {
        Pipeline<Integer> pipeline = Pipeline.of(1, 2, 3)
                .scan(0, (before, i) -> {
                    if (i == 2) {
                        throw new IllegalStateException("no twos");
                    }
                    return before + i;
                })
                .recover(_ -> -1);

        assertThat(pipeline.toList()).containsExactly(1, -1, 4);
    }

    @Test
    void distinct_keeps_the_first_of_equal_elements() throws Exception {
        Pipeline<String> pipeline = Pipeline.of("a", "b", "a", "A", "b", "c").distinct();

        assertThat(pipeline.toList()).containsExactly("a", "b", "A", "c");
        assertThat(pipeline.toList()).as("elements of the second run").containsExactly("a", "b", "A", "c");
        assertThat(Pipeline.of("a", "b", "A").distinct(String::toLowerCase).toList()).containsExactly("a", "b");
    }

    static Stream<Arguments> recent() {
        List<Integer> elements = List.of(1, 1, 2, 1, 3, 1, 1, 2);
        return Stream.of(
                Arguments.of(1, elements, List.of(1, 2, 1, 3, 1, 2)),
                Arguments.of(2, elements, List.of(1, 2, 3, 2)),
                Arguments.of(4, elements, List.of(1, 2, 3, 2)),
                Arguments.of(5, elements, List.of(1, 2, 3)),
                Arguments.of(Integer.MAX_VALUE, elements, List.of(1, 2, 3)),
                Arguments.of(3, List.of(1, 2, 3, 1, 2, 3, 4, 1), List.of(1, 2, 3, 4, 1)));
    }

    @ParameterizedTest
    @MethodSource("recent")
    void distinctWithin_drops_duplicates_of_the_last_n_elements(int last, List<Integer> elements, List<Integer> passed)
            throws Exception {
        Pipeline<Integer> pipeline = Pipeline.from(elements).distinctWithin(last);

        assertThat(pipeline.toList()).isEqualTo(passed);
        assertThat(pipeline.toList()).as("elements of the second run").isEqualTo(passed);
        assertThat(Pipeline.from(elements).distinctWithin(last, i -> "key " + i).toList()).as("elements distinct by key").isEqualTo(passed);
    }

    @Test
    void distinctWithin_agrees_with_a_linear_search_of_the_last_n_elements() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<Integer> elements = random.ints(60, 0, 2 + random.nextInt(12)).boxed().toList();
            int last = 1 + random.nextInt(12);

            List<Integer> expected = new ArrayList<>();
            for (int i = 0; i < elements.size(); i++) {
                if (!elements.subList(Math.max(0, i - last), i).contains(elements.get(i))) {
                    expected.add(elements.get(i));
                }
            }

            assertThat(Pipeline.from(elements).distinctWithin(last).toList()).as("seed %d", seed).isEqualTo(expected);
        }
    }

    @Test
    void P8_distinctWithin_retains_at_most_n_keys() throws Exception {
        List<WeakReference<Object>> keys = new ArrayList<>();
        Pipeline<Object> objects = Pipeline.range(0, 1_000).map(_ -> {
            Object key = new Object();
            keys.add(new WeakReference<>(key));
            return key;
        });

        objects.distinctWithin(10).drop(999).forEach(_ -> {
            for (int i = 0; i < 100 && reachable(keys) > 10; i++) {
                System.gc();
            }
            assertThat(reachable(keys)).isLessThanOrEqualTo(10);
        });
    }

    private static long reachable(List<WeakReference<Object>> all) {
        return all.stream().filter(each -> each.get() != null).count();
    }

    @Test
    void peek_sees_each_element_as_it_passes() throws Exception {
        List<String> events = new ArrayList<>();

        upTo(2).peek(i -> events.add("peek " + i)).forEach(i -> events.add("each " + i));

        assertThat(events).containsExactly("peek 0", "each 0", "peek 1", "each 1");
    }

    @Test
    void fused_stages_share_one_virtual_thread_that_is_not_the_calling_thread() throws Exception {
        List<Thread> threads = new ArrayList<>();

        upTo(3).map(i -> {
                    threads.add(Thread.currentThread());
                    return i;
                })
                .filter(_ -> threads.add(Thread.currentThread()))
                .forEach(_ -> threads.add(Thread.currentThread()));

        assertThat(threads).hasSize(9).containsOnly(threads.getFirst());
        assertThat(threads.getFirst()).isNotSameAs(Thread.currentThread()).matches(Thread::isVirtual, "is virtual");
    }

    @Test
    void deriving_pipelines_does_not_modify_the_original() throws Exception {
        Pipeline<Integer> common = upTo(4);
        Pipeline<Integer> even = common.filter(i -> i % 2 == 0);

        assertThat(common.drop(3).toList()).containsExactly(3);
        assertThat(even.toList()).containsExactly(0, 2);
        assertThat(common.toList()).containsExactly(0, 1, 2, 3);
    }

    // Grouping

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 6, 7, 8, Integer.MAX_VALUE})
    void batch_emits_full_lists_except_possibly_for_the_last(int size) throws Exception {
        List<List<Integer>> lists = upTo(7).batch(size).toList();

        assertThat(lists.stream().flatMap(List::stream)).containsExactly(0, 1, 2, 3, 4, 5, 6);
        assertThat(lists.subList(0, lists.size() - 1)).allSatisfy(list -> assertThat(list).hasSize(size));
        assertThat(lists.getLast()).hasSizeBetween(1, size);
        assertThat(Pipeline.empty().batch(size).toList()).isEmpty();
    }

    @Test
    void a_full_batch_is_emitted_before_the_next_element_is_read() throws Exception {
        assertThat(endless().batch(3).first()).contains(List.of(0, 1, 2));
        assertThat(requested).hasValue(3);
    }

    static Stream<Arguments> weights() {
        return Stream.of(
                Arguments.of(5L, List.of(1L, 2L, 2L, 4L, 1L, 5L), List.of(List.of(1L, 2L, 2L), List.of(4L, 1L), List.of(5L))),
                Arguments.of(5L, List.of(1L, 6L, 1L), List.of(List.of(1L), List.of(6L), List.of(1L))),
                Arguments.of(5L, List.of(6L, 7L), List.of(List.of(6L), List.of(7L))),
                Arguments.of(5L, List.of(6L, 0L), List.of(List.of(6L), List.of(0L))),
                Arguments.of(5L, List.of(0L, 0L, 5L, 0L), List.of(List.of(0L, 0L, 5L), List.of(0L))),
                Arguments.of(5L, List.of(3L, 3L, 3L), List.of(List.of(3L), List.of(3L), List.of(3L))),
                Arguments.of(
                        5L, List.of(1L, Long.MAX_VALUE, 1L), List.of(List.of(1L), List.of(Long.MAX_VALUE), List.of(1L))),
                Arguments.of(
                        Long.MAX_VALUE,
                        List.of(Long.MAX_VALUE, Long.MAX_VALUE, 1L),
                        List.of(List.of(Long.MAX_VALUE), List.of(Long.MAX_VALUE), List.of(1L))),
                Arguments.of(Long.MAX_VALUE, List.of(1L, Long.MAX_VALUE - 1), List.of(List.of(1L, Long.MAX_VALUE - 1))),
                Arguments.of(5L, List.of(), List.of()));
    }

    @ParameterizedTest
    @MethodSource("weights")
    void batchByWeight_groups_elements_up_to_the_maximum_weight(long max, List<Long> weights, List<List<Long>> lists) throws Exception {
        assertThat(Pipeline.from(weights).batchByWeight(max, weight -> weight).toList()).isEqualTo(lists);
        assertThat(Pipeline.from(weights).batchByWeight(max, Duration.ofDays(1), weight -> weight).toList()).isEqualTo(lists);
    }

    @Test
    void batchByWeight_emits_a_batch_at_the_maximum_weight_or_size_whichever_comes_first() throws Exception {
        Pipeline<Long> weights = Pipeline.of(0L, 0L, 0L, 4L, 4L, 3L, 1L, 1L, 11L, 1L);
        var lists = List.of(List.of(0L, 0L, 0L), List.of(4L, 4L), List.of(3L, 1L, 1L), List.of(11L), List.of(1L));

        assertThat(weights.batchByWeight(10, 3, weight -> weight).toList()).isEqualTo(lists);
        assertThat(weights.batchByWeight(10, 3, Duration.ofDays(1), weight -> weight).toList()).isEqualTo(lists);
    }

    @Test
    void batchByWeight_emits_a_batch_of_the_maximum_size_before_reading_the_next_element() throws Exception {
        assertThat(endless().batchByWeight(10, 2, _ -> 1L).first()).contains(List.of(0, 1));
        assertThat(requested).hasValue(2);
    }

    @Test
    void an_element_that_is_too_heavy_is_emitted_before_the_next_is_read() throws Exception {
        assertThat(endless().batchByWeight(1, _ -> 2L).first()).contains(List.of(0));
        assertThat(requested).hasValue(1);
    }

    @Test
    void each_element_is_weighed_once() throws Exception {
        var weighed = new AtomicInteger();

        upTo(10).batchByWeight(5, i -> {
            weighed.incrementAndGet();
            return (long) i;
        }).count();

        assertThat(weighed).hasValue(10);
    }

    @Test
    void sliding_emits_every_full_window_of_consecutive_elements() throws Exception {
        assertThat(upTo(5).sliding(3).toList()).containsExactly(List.of(0, 1, 2), List.of(1, 2, 3), List.of(2, 3, 4));
        assertThat(upTo(2).sliding(1).toList()).containsExactly(List.of(0), List.of(1));
        assertThat(upTo(2).sliding(3).toList()).isEmpty();
        assertThat(upTo(2).sliding(Integer.MAX_VALUE).toList()).isEmpty();
    }

    static Stream<Arguments> lists() {
        return Stream.of(
                Arguments.of("batch", upTo(4).batch(2)),
                Arguments.of("batch, the last", upTo(3).batch(2)),
                Arguments.of("batchByWeight", upTo(4).batchByWeight(3, _ -> 1L)),
                Arguments.of("timed batch", upTo(4).batch(2, Duration.ofDays(1))),
                Arguments.of("timed batchByWeight", upTo(4).batchByWeight(2, Duration.ofDays(1), _ -> 1L)),
                Arguments.of("sliding", upTo(4).sliding(2)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("lists")
    void emitted_lists_are_unmodifiable_and_are_not_reused(String name, Pipeline<List<Integer>> lists) throws Exception {
        List<List<Integer>> all = lists.toList();

        assertThat(all).as(name).hasSizeGreaterThan(1).doesNotHaveDuplicates();
        for (List<Integer> list : all) {
            assertThatThrownBy(() -> list.add(1)).isInstanceOf(UnsupportedOperationException.class);
        }
    }
}
