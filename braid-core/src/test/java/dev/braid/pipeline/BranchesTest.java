package dev.braid.pipeline;

import static dev.braid.pipeline.PipelineProbe.upTo;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Stages with several branches: broadcast, balance, partition and groupBy. */
class BranchesTest {

    // Broadcast

    @Test
    void each_branch_of_a_broadcast_receives_all_elements_in_order() {
        Simulation.inManySchedules(_ -> {
            List<String> all = upTo(50).<String>broadcast(b -> b.map(i -> "a" + i), b -> b.map(i -> "b" + i)).toList();

            assertThat(all).hasSize(100);
            for (String branch : List.of("a", "b")) {
                assertThat(all.stream().filter(element -> element.startsWith(branch)))
                        .containsExactlyElementsOf(IntStream.range(0, 50).mapToObj(i -> branch + i).toList());
            }
        });
    }

    @Test
    void a_branch_that_stops_early_does_not_block_the_others() {
        Simulation.inManySchedules(_ -> assertThat(upTo(1_000).<Integer>broadcast(b -> b.take(3), b -> b.filter(i -> i >= 998)).toList())
                .containsExactlyInAnyOrder(0, 1, 2, 998, 999));
    }

    @Test
    void the_source_stops_when_all_branches_have_stopped_early() {
        Simulation.inManySchedules(_ -> {
            var requested = new AtomicInteger();
            List<Integer> all = Pipeline.<Integer, Integer>unfold(0, i -> {
                        requested.incrementAndGet();
                        return Optional.of(new Unfolded<>(i, i + 1));
                    })
                    .<Integer>broadcast(b -> b.take(3), b -> b.take(5))
                    .toList();

            assertThat(all).hasSize(8);
            assertThat(requested).hasValueLessThanOrEqualTo(2 * 256 + 1);
        });
    }

    @Test
    void a_slow_branch_with_free_buffer_space_does_not_delay_a_fast_branch() {
        Simulation.inManySchedules(simulation -> {
            upTo(3).<Integer>broadcast(
                            b -> b.peek(i -> simulation.note("quick " + i)),
                            b -> b.peek(i -> {
                                Simulation.sleep(2);
                                simulation.note("slow " + i);
                            }))
                    .count();

            assertThat(simulation.notes()).containsExactly("quick 0 at 0", "quick 1 at 0", "quick 2 at 0", "slow 0 at 2", "slow 1 at 4", "slow 2 at 6");
        });
    }

    @Test
    void P1_the_resources_of_a_group_are_closed_even_if_its_task_never_starts() {
        CancellableContext context = Context.current().withCancel();
        var closed = new AtomicInteger();

        Throwable thrown = catchThrowable(() -> context.run(() -> Pipeline.of(1)
                .groupBy(i -> i, 1, (_, group) -> {
                    context.cancel();
                    return group.concat(Pipeline.from(Stream.of(2).onClose(closed::incrementAndGet)));
                })
                .count()));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(closed).hasValue(1);
    }

    @Test
    void P2_an_upstream_failure_is_thrown_after_all_branches_have_received_the_earlier_elements() {
        Simulation.inManySchedules(_ -> {
            List<Integer> received = Collections.synchronizedList(new ArrayList<>());

            Throwable thrown = catchThrowable(() -> upTo(20)
                    .map(i -> {
                        if (i == 7) {
                            throw new IOException("disk on fire");
                        }
                        return i;
                    })
                    .broadcast(2, branches -> branches.get(0).zip(branches.get(1).batch(1), (i, _) -> i))
                    .forEach(received::add));

            assertThat(thrown).hasCauseInstanceOf(IOException.class);
            assertThat(received).containsExactly(0, 1, 2, 3, 4, 5, 6);
        });
    }

    // Balance

    @Test
    void balance_sends_each_element_to_exactly_one_branch() {
        Simulation.inManySchedules(_ -> assertThat(upTo(100).<Integer>balance(3, b -> b.map(i -> i)).toList())
                .containsExactlyInAnyOrderElementsOf(IntStream.range(0, 100).boxed().toList()));
    }

    @Test
    void balance_sends_the_next_element_to_an_idle_branch() {
        Simulation.inManySchedules(simulation -> {
            upTo(6).<Integer>balance(2, b -> b.peek(i -> {
                        Simulation.sleep(i == 0 ? 10 : 1);
                        simulation.note(i);
                    }))
                    .count();

            assertThat(simulation.notes()).containsExactly("1 at 1", "2 at 2", "3 at 3", "4 at 4", "5 at 5", "0 at 10");
        });
    }

    @Test
    void balance_preserves_element_order_within_each_branch() {
        Simulation.inManySchedules(_ -> {
            List<List<Integer>> batches = upTo(40).<List<Integer>>balance(4, b -> b.batch(100)).toList();

            assertThat(batches.stream().mapToInt(List::size).sum()).isEqualTo(40);
            assertThat(batches).allSatisfy(batch -> assertThat(batch).isSorted());
        });
    }

    // Partition

    @Test
    void a_partition_sends_each_element_to_one_of_two_branches() {
        Simulation.inManySchedules(_ -> assertThat(upTo(9)
                        .<String>partition(i -> i % 3 == 0, (threes, others) -> threes.map(i -> "3:" + i).merge(others.map(String::valueOf)))
                        .toList())
                .containsExactlyInAnyOrder("3:0", "1", "2", "3:3", "4", "5", "3:6", "7", "8"));
    }

    @Test
    void partition_sends_failed_elements_to_the_first_branch() {
        Simulation.inManySchedules(_ -> assertThat(upTo(6)
                        .map(i -> {
                            if (i == 4) {
                                throw new IOException("four");
                            }
                            return i;
                        })
                        .partition(i -> i % 2 == 0, (even, odd) -> even.recover(_ -> -1).merge(odd))
                        .toList())
                .containsExactlyInAnyOrder(0, 1, 2, 3, -1, 5));
    }

    // Groups

    @Test
    void a_group_receives_the_elements_with_its_key_in_order() {
        Simulation.inManySchedules(_ -> assertThat(upTo(10)
                        .groupBy(i -> i % 3, 10, (key, group) -> group.collecting(Collectors.toList()).map(list -> key + "=" + list))
                        .toList())
                .containsExactlyInAnyOrder("0=[0, 3, 6, 9]", "1=[1, 4, 7]", "2=[2, 5, 8]"));
    }

    @Test
    void P8_the_least_recently_used_group_is_closed_when_the_group_limit_is_reached() {
        Simulation.inManySchedules(_ -> assertThat(Pipeline.of("a1", "b1", "a2", "c1", "a3", "b2")
                        .groupByEvicting(s -> s.charAt(0), 2, (_, group) -> group.collecting(Collectors.toList()))
                        .toList())
                .as("c1 must evict group b, and b2 group c, because group a was used more recently")
                .containsExactlyInAnyOrder(List.of("a1", "a2", "a3"), List.of("b1"), List.of("c1"), List.of("b2")));
    }

    @Test
    void P8_the_number_of_open_groups_is_bounded() {
        Simulation.inManySchedules(_ -> {
            var open = new AtomicInteger();
            var max = new AtomicInteger();

            upTo(60).peek(_ -> Simulation.sleep(1)) // lets each group start before the next element arrives
                    .groupByEvicting(i -> i % 20, 3, (_, group) -> Pipeline.using(
                            () -> max.accumulateAndGet(open.incrementAndGet(), Math::max), _ -> group, _ -> open.decrementAndGet()))
                    .count();

            assertThat(max).hasValue(3);
            assertThat(open).hasValue(0);
        });
    }

    @Test
    void P2_an_upstream_failure_is_thrown_after_the_groups_have_emitted_their_results() {
        Simulation.inManySchedules(_ -> {
            List<String> received = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> upTo(20)
                    .map(i -> {
                        if (i == 7) {
                            throw new IOException("disk on fire");
                        }
                        return i;
                    })
                    .groupBy(i -> i % 2, 4, (key, group) -> group.batch(100).map(list -> key + "=" + list))
                    .forEach(received::add));

            assertThat(thrown).hasCauseInstanceOf(IOException.class);
            assertThat(received).containsExactlyInAnyOrder("0=[0, 2, 4, 6]", "1=[1, 3, 5]");
        });
    }

    @Test
    void a_failure_in_a_group_fails_the_pipeline() {
        Simulation.inManySchedules(_ -> assertThat(catchThrowable(() -> upTo(1_000)
                        .groupBy(i -> i % 2, 4, (key, group) -> group.map(i -> {
                            if (i == 7) {
                                throw new IOException("disk on fire");
                            }
                            return i;
                        }))
                        .count()))
                .hasCauseInstanceOf(IOException.class));
    }

    // Stages that are useful inside branches

    @Test
    void collecting_emits_the_result_of_a_collector() throws Exception {
        assertThat(upTo(5).collecting(Collectors.summingInt(i -> i)).map(sum -> sum + 1).toList()).containsExactly(11);
        assertThat(Pipeline.<Integer>empty().collecting(Collectors.counting()).toList()).containsExactly(0L);
    }

    @Test
    void flatMapAll_emits_the_elements_of_collections() throws Exception {
        assertThat(upTo(4).flatMapAll(i -> Collections.nCopies(i, i)).toList()).containsExactly(1, 2, 2, 3, 3, 3);
    }

    @Test
    void an_inner_pipeline_of_flatMap_that_fails_before_its_first_element_becomes_a_failed_element() throws Exception {
        assertThat(upTo(4)
                        .flatMap(i -> i == 2
                                ? Pipeline.<Integer>empty().concat(Pipeline.using(
                                        () -> {
                                            throw new IOException("cannot open 2");
                                        },
                                        (Object _) -> Pipeline.<Integer>empty(),
                                        _ -> {}))
                                : Pipeline.of(i))
                        .recover(failure -> -1)
                        .toList())
                .containsExactly(0, 1, -1, 3);
    }

    @Test
    void a_failure_that_no_branch_has_reached_is_not_thrown() throws Exception {
        for (int tries = 0; tries < 100; tries++) {
            var failing = new CountDownLatch(1);
            assertThat(Pipeline.range(0, 1_000)
                            .map(x -> {
                                if (x == 100) {
                                    failing.countDown();
                                    throw new IllegalStateException("too far");
                                }
                                return x;
                            })
                            .broadcast(2, branches -> branches.get(0).zip(branches.get(1), Long::sum).take(10))
                            .peek(x -> {
                                if (x == 10) {
                                    failing.await();
                                }
                            })
                            .toList())
                    .hasSize(10);
        }
    }

    @Test
    void branches_and_groups_can_be_named() throws Exception {
        assertThat(Pipeline.of(1, 2).broadcast(2, branches -> branches.get(0).named("left").zip(branches.get(1), Integer::sum)).toList())
                .containsExactly(2, 4);
        assertThat(Pipeline.of(1, 2, 3).groupBy(x -> x % 2, 2, (_, group) -> group.named("group")).toList())
                .containsExactlyInAnyOrder(1, 2, 3);
    }

    @Test
    void composing_many_broadcasts_is_fast() throws Exception {
        Pipeline<Long> pipeline = Pipeline.range(0, 10);
        for (int i = 0; i < 60; i++) {
            pipeline = pipeline.broadcast(2, branches -> branches.get(0).zip(branches.get(1), (x, _) -> x));
        }
        assertThat(pipeline.count()).isEqualTo(10);
    }

    /** Both branches of the inner split read from the same outer branch. This must not count as using the outer branch twice. */
    @Test
    void a_branch_may_be_split_again() throws Exception {
        Pipeline<Integer> numbers = Pipeline.of(1, 2, 3);

        assertThat(numbers.broadcast(2, all -> all.get(0)
                                .zip(all.get(1).broadcast(2, more -> more.get(0).zip(more.get(1), Integer::sum)), Integer::sum))
                        .toList())
                .containsExactly(3, 6, 9);
        assertThat(numbers.<Integer>broadcast(branch -> branch, branch -> branch.balance(3, each -> each)).toList())
                .containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3);
        assertThat(numbers.partition(x -> x > 1, (big, small) -> big.partition(x -> x > 2, (bigger, two) -> bigger.concat(two))
                                .concat(small))
                        .toList())
                .containsExactly(3, 2, 1);
        assertThat(numbers.groupBy(x -> x, 3, (_, group) -> group.<Integer>broadcast(x -> x, x -> x)).count()).isEqualTo(6);
    }

    /** A branch may be used only once, and serving as the input of an inner split counts as a use. */
    @Test
    void splitting_a_branch_and_also_using_it_directly_is_rejected() {
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(2, all -> all.get(0)
                        .merge(all.get(1).<Integer>broadcast(x -> x, x -> x), all.get(1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("uses branch 1 more than once");
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(1, all -> {
                    Pipeline<Integer> split = all.get(0).<Integer>broadcast(x -> x, x -> x);
                    return split.merge(split);
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("uses branch 0 more than once");
    }

    /** If the task that fills a branch is cancelled, {@code concat} must not treat that branch as complete and read the next branch. */
    @Test
    void P3_concat_does_not_move_on_to_the_next_branch_after_cancellation() {
        Simulation.inManySchedules(simulation -> {
            Throwable stopped = catchThrowable(() -> Pipeline.of(1, 2, 3)
                    .peek(x -> Simulation.sleep(x == 3 ? 60 : 0))
                    .partition(x -> x == 1, (one, others) -> others.concat(one))
                    .under(FanOut.unlimited().withTimeout(ofSeconds(10)))
                    .forEach(x -> simulation.note("stopped " + x)));
            assertThat(stopped).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.notes()).noneMatch(note -> note.startsWith("stopped 1"));
        });
    }
}
