package dev.braid.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullUnmarked;
import org.junit.jupiter.api.Test;

/** Tests buffers and the stages that combine several pipelines. */
class CombinedPipelinesTest {

    private static Pipeline<Integer> from(int first, int end) {
        return Pipeline.from(IntStream.range(first, end).boxed().toList());
    }

    /** Emits the integers from {@code first} to {@code end}, exclusive, at intervals of the given number of seconds. */
    private static Pipeline<Integer> slowRange(int seconds, int first, int end) {
        return from(first, end).peek(_ -> Simulation.sleep(seconds));
    }

    @Test
    void zip_pairs_elements_until_either_pipeline_is_exhausted() throws Exception {
        assertThat(from(0, 3).zip(from(10, 15), Integer::sum).toList()).containsExactly(10, 12, 14);
        assertThat(from(0, 5).zip(from(10, 12), Integer::sum).toList()).containsExactly(10, 12);
        assertThat(from(0, 5).zip(Pipeline.empty(), (i, _) -> i).toList()).isEmpty();
        assertThat(Pipeline.<Integer>empty().zip(from(0, 5), (i, _) -> i).toList()).isEmpty();
    }

    @Test
    void zip_works_with_the_same_pipeline_on_both_sides() throws Exception {
        Pipeline<Integer> pipeline = from(0, 3);

        assertThat(pipeline.zip(pipeline, Integer::sum).toList()).containsExactly(0, 2, 4);
    }

    @Test
    void concat_starts_each_pipeline_after_the_previous_pipeline_has_completed() throws Exception {
        List<String> events = Collections.synchronizedList(new ArrayList<>());

        from(0, 2).peek(i -> events.add("a" + i))
                .concat(Pipeline.empty(), from(2, 4).peek(i -> events.add("b" + i)), from(4, 6).peek(i -> events.add("c" + i)))
                .take(4)
                .forEach(i -> events.add("each " + i));

        assertThat(events).containsExactly("a0", "each 0", "a1", "each 1", "b2", "each 2", "b3", "each 3");
    }

    @Test
    void combining_a_pipeline_with_zero_other_pipelines_changes_nothing() throws Exception {
        assertThat(from(0, 3).concat().toList()).containsExactly(0, 1, 2);
        assertThat(from(0, 3).interleave().toList()).containsExactly(0, 1, 2);
        assertThat(from(0, 3).merge().toList()).containsExactly(0, 1, 2);
        assertThat(from(0, 3).mergeSorted(Comparator.naturalOrder()).toList()).containsExactly(0, 1, 2);
    }

    @Test
    void concat_and_merge_can_be_called_in_a_loop_of_any_length() throws Exception {
        Pipeline<Integer> behind = Pipeline.empty();
        Pipeline<Integer> before = Pipeline.empty();
        Pipeline<Integer> merged = Pipeline.empty();
        for (int i = 0; i < 20_000; i++) {
            behind = behind.concat(Pipeline.of(i));
            before = Pipeline.of(i).concat(before);
            merged = i < 2_000 ? merged.merge(Pipeline.of(i)) : merged;
        }

        assertThat(behind.toString()).endsWith(", 20000, 20001");
        assertThat(behind.toList()).isEqualTo(IntStream.range(0, 20_000).boxed().toList());
        assertThat(before.toList()).isEqualTo(IntStream.range(0, 20_000).boxed().toList().reversed());
        assertThat(merged.toList()).containsExactlyInAnyOrderElementsOf(IntStream.range(0, 2_000).boxed().toList());
        assertThat(behind.take(1).toList()).containsExactly(0);
    }

    @Test
    void concat_does_not_start_the_next_pipeline_after_a_failure() {
        var started = new AtomicInteger();
        Pipeline<Integer> failing = from(0, 2).peek(i -> {
            if (i == 1) {
                throw new IllegalStateException("disk on fire");
            }
        });
        List<Integer> arrived = new ArrayList<>();

        Throwable thrown = catchThrowable(
                () -> failing.concat(from(0, 3).peek(_ -> started.incrementAndGet())).forEach(arrived::add));

        assertThat(thrown).isInstanceOf(IllegalStateException.class);
        assertThat(arrived).containsExactly(0);
        assertThat(started).hasValue(0);
    }

    @Test
    @NullUnmarked
    void P1_concat_closes_its_first_source_if_the_second_cannot_be_opened() {
        var closed = new AtomicBoolean();

        assertThatThrownBy(() -> Pipeline.of(1)
                        .flatMap(_ -> Pipeline.from(Stream.of(1).onClose(() -> closed.set(true)))
                                .concat(Pipeline.from(Arrays.asList(1, null))))
                        .count())
                .isInstanceOf(NullPointerException.class)
                .hasMessage("elements[1] is null; null elements are not allowed");

        assertThat(closed).isTrue();
    }

    @Test
    void interleave_takes_one_element_of_each_pipeline_in_turn() throws Exception {
        assertThat(from(0, 2).interleave(from(10, 14), Pipeline.empty(), from(20, 23)).toList())
                .containsExactly(0, 10, 20, 1, 11, 21, 12, 22, 13);
    }

    @Test
    void interleave_does_not_read_ahead() throws Exception {
        List<Integer> requested = Collections.synchronizedList(new ArrayList<>());

        from(0, 5).peek(requested::add).interleave(from(10, 15).peek(requested::add)).take(3).count();

        assertThat(requested).containsExactly(0, 10, 1);
    }

    @Test
    void mergeSorted_performs_a_stable_merge_of_sorted_pipelines() throws Exception {
        for (int seed = 0; seed < 200; seed++) {
            var random = new Random(seed);
            List<List<String>> inputs = Stream.generate(() -> 'a' + random.nextInt(26))
                    .limit(1 + random.nextInt(6))
                    .map(input -> random.ints(random.nextInt(9), 0, 9).sorted().mapToObj(key -> key + " of " + (char) (int) input).toList())
                    .toList();
            Comparator<String> byKey = Comparator.comparingInt(element -> element.charAt(0));
            List<Pipeline<String>> pipelines = inputs.stream().<Pipeline<String>>map(Pipeline::from).toList();
            @SuppressWarnings({"unchecked", "rawtypes"})
            Pipeline<String>[] others = pipelines.subList(1, pipelines.size()).toArray(new Pipeline[0]);

            List<String> merged = pipelines.getFirst().mergeSorted(byKey, others).toList();

            assertThat(merged).as("seed %d", seed).isEqualTo(inputs.stream().flatMap(List::stream).sorted(byKey).toList());
        }
    }

    @Test
    void mergeSorted_reads_at_most_one_element_ahead_in_each_pipeline() throws Exception {
        List<String> events = new ArrayList<>();

        from(0, 9).peek(i -> events.add("a" + i))
                .mergeSorted(Comparator.naturalOrder(), from(1, 9).peek(i -> events.add("b" + i)))
                .take(3)
                .forEach(i -> events.add("each " + i));

        assertThat(events).containsExactly("a0", "b1", "each 0", "a1", "each 1", "a2", "each 1");
    }

    @Test
    void mergeSorted_loses_no_elements_even_if_the_inputs_are_unsorted() throws Exception {
        assertThat(Pipeline.of(5, 1, 7).mergeSorted(Comparator.naturalOrder(), Pipeline.of(6, 2)).toList())
                .containsExactly(5, 1, 6, 2, 7);
    }

    @Test
    void mergeSorted_stops_emitting_when_it_reaches_a_failure_in_an_input() {
        List<Integer> arrived = new ArrayList<>();
        Pipeline<Integer> failing = Pipeline.of(1, 2, 3).peek(i -> {
            if (i == 3) {
                throw new IllegalStateException("disk on fire");
            }
        });

        Throwable thrown = catchThrowable(() -> failing.mergeSorted(Comparator.naturalOrder(), Pipeline.of(2, 4)).forEach(arrived::add));

        assertThat(thrown).isInstanceOf(IllegalStateException.class);
        assertThat(arrived).containsExactly(1, 2);
    }

    @Test
    void merge_emits_elements_as_they_arrive() {
        Simulation.inManySchedules(simulation -> {
            slowRange(2, 0, 3).merge(slowRange(5, 10, 12), Pipeline.empty(), slowRange(7, 20, 21)).forEach(simulation::note);

            assertThat(simulation.notes())
                    .containsExactly("0 at 2", "1 at 4", "10 at 5", "2 at 6", "20 at 7", "11 at 10");
        });
    }

    @Test
    void merge_keeps_the_order_within_each_pipeline_and_loses_no_element() {
        Simulation.inManySchedules(_ -> {
            List<Integer> all = from(0, 1_000).merge(from(1_000, 2_000), from(2_000, 3_000)).toList();

            assertThat(all).hasSize(3_000);
            for (int part = 0; part < 3; part++) {
                int first = 1_000 * part;
                assertThat(all.stream().filter(i -> i >= first && i < first + 1_000))
                        .containsExactlyElementsOf(IntStream.range(first, first + 1_000).boxed().toList());
            }
        });
    }

    @Test
    void a_failure_in_a_merged_pipeline_cancels_the_others() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> failing = slowRange(5, 0, 1).peek(_ -> {
                throw new IllegalStateException("disk on fire");
            });
            List<Integer> arrived = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> slowRange(2, 0, 1_000).merge(failing).forEach(arrived::add));

            assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
            assertThat(arrived).containsExactly(0, 1);
            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @Test
    void P8_merge_applies_backpressure_to_a_fast_pipeline() {
        Simulation.inManySchedules(simulation -> {
            var requested = new AtomicInteger();

            from(0, 2_000).peek(_ -> requested.incrementAndGet()).merge(slowRange(1, 0, 10)).peek(_ -> {
                if (requested.get() > 0) {
                    Simulation.sleep(1);
                }
            }).take(2).count();

            assertThat(requested).hasValueLessThanOrEqualTo(256 + 3);
            assertThat(simulation.seconds()).isLessThanOrEqualTo(3);
        });
    }

    @Test
    void the_stages_before_and_after_a_buffer_run_concurrently() {
        Simulation.inManySchedules(simulation -> {
            slowRange(2, 0, 5).buffer(1).forEach(_ -> Simulation.sleep(2));

            assertThat(simulation.seconds()).isEqualTo(2 + 5 * 2);
        });
    }

    @Test
    void P8_the_capacity_of_a_buffer_bounds_its_read_ahead() {
        Simulation.inManySchedules(simulation -> {
            var requested = new AtomicInteger();

            from(0, 100).peek(_ -> requested.incrementAndGet()).buffer(5).take(10).forEach(i -> {
                Simulation.sleep(1);
                simulation.note(requested.get() - i - 1 <= 5 + 1);
            });

            assertThat(simulation.notes()).allMatch(note -> note.startsWith("true"), "within the bound").hasSize(10);
        });
    }

    @Test
    void an_element_reaches_a_waiting_consumer_at_once() {
        Simulation.inManySchedules(simulation -> {
            slowRange(1, 0, 3).buffer(100).forEach(simulation::note);

            assertThat(simulation.notes()).containsExactly("0 at 1", "1 at 2", "2 at 3");
        });
    }

    @Test
    void a_large_buffer_needs_no_memory_until_it_fills() throws Exception {
        assertThat(from(0, 3).buffer(Integer.MAX_VALUE).toList()).containsExactly(0, 1, 2);
    }

    @Test
    void P4_a_buffer_is_filled_while_its_reader_is_busy() throws Exception {
        var ahead = new CountDownLatch(1);

        Pipeline.range(0, 1_000)
                .peek(x -> {
                    if (x == 10) {
                        ahead.countDown();
                    }
                })
                .buffer(8)
                .forEach(x -> {
                    if (x == 3) {
                        ahead.await();
                    }
                });

        assertThat(ahead.getCount()).isZero();
    }

    @Test
    void merge_preserves_arrival_order_when_the_sink_is_slow() {
        Simulation.inManySchedules(_ -> {
            Pipeline<String> polls = Pipeline.range(0, 100).peek(_ -> Simulation.sleep(2)).map(second -> "poll " + second);
            Pipeline<String> commands = Pipeline.of("stop").peek(_ -> Simulation.sleep(3));

            assertThat(polls.merge(commands).peek(_ -> Simulation.sleep(10)).take(3).toList()).containsExactly("poll 0", "stop", "poll 1");
        });
    }
}
