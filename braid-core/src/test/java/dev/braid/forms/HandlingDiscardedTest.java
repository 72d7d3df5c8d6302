package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Outcome;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.ManualHost;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests which results count as discarded, and how the {@link FanOut#handlingDiscarded} action is called. */
class HandlingDiscardedTest {

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private final List<Object> discarded = Collections.synchronizedList(new ArrayList<>());
    private final FanOut policy = FanOut.unlimited().handlingDiscarded(Item.class, discarded::add);
    private final FanOut oneByOne = policy.withLimit(1);
    private final FanOut releasing = FanOut.limit(1).closingDiscarded(Item.class, discarded::add);

    /** A result, compared by identity. */
    private static final class Item implements AutoCloseable {

        private final int task;
        private int closed;

        Item(int task) {
            this.task = task;
        }

        @Override
        public void close() {
            closed++;
        }

        @Override
        public String toString() {
            return "item " + task;
        }
    }

    private static Item itemBeforeFailure(int task) throws IOException {
        if (task < 0) {
            throw new IOException("disk on fire");
        }
        return new Item(task);
    }

    private List<Integer> discardedTasks() {
        return discarded.stream().map(item -> ((Item) item).task).sorted().toList();
    }

    // Calls that throw

    @Test
    void a_failed_map_discards_its_results() {
        assertThatThrownBy(() -> oneByOne.map(List.of(1, 2, -1), HandlingDiscardedTest::itemBeforeFailure)).isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1, 2);
    }

    @Test
    void a_failed_map_with_keyed_input_discards_the_values_rather_than_the_entries() {
        assertThatThrownBy(() -> oneByOne.map(new TreeMap<>(Map.of("a", 1, "b", -1)), HandlingDiscardedTest::itemBeforeFailure))
                .isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1);
    }

    @Test
    void a_successful_map_discards_nothing() throws Exception {
        assertThat(policy.map(List.of(1, 2), Item::new)).hasSize(2);
        assertThat(policy.map(Map.of("a", 1, "b", 2), Item::new)).hasSize(2);

        assertThat(discarded).isEmpty();
    }

    @Test
    void results_are_discarded_if_the_input_stream_fails_to_close() {
        Stream<Integer> tasks = Stream.of(1, 2).onClose(() -> {
            throw new IllegalStateException("cannot close");
        });

        assertThatThrownBy(() -> policy.map(tasks, Item::new)).hasMessage("cannot close");

        assertThat(discardedTasks()).containsExactly(1, 2);
    }

    @Test
    void when_one_call_fails_the_all_method_discards_the_results_of_the_other_calls() {
        assertThatThrownBy(() -> oneByOne.all(() -> new Item(1), () -> itemBeforeFailure(-1), (a, b) -> a)).isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1);
    }

    @Test
    void results_that_arrive_after_the_failure_are_also_discarded() {
        var started = new CountDownLatch(1);
        var failed = new CountDownLatch(1);

        assertThatThrownBy(() -> policy.withoutInterrupts().map(List.of(1, -1), task -> {
                    if (task == 1) {
                        Context.current().onCancel(_ -> failed.countDown());
                        started.countDown();
                        failed.await();
                    }
                    started.await();
                    return itemBeforeFailure(task);
                }))
                .isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1);
    }

    @Test
    void outcomes_discards_successes_when_it_throws_but_not_when_it_returns_partial_results() throws Exception {
        assertThatThrownBy(() -> oneByOne.tolerating(0).outcomes(List.of(1, -1), HandlingDiscardedTest::itemBeforeFailure))
                .isInstanceOf(IOException.class);
        assertThat(discardedTasks()).containsExactly(1);
        discarded.clear();

        var host = new ManualHost();
        FanOut partly = oneByOne.withTimeout(Duration.ofSeconds(3)).withPartialOnDeadline();
        List<Outcome<Item>> partial = host.call(() -> partly.outcomes(List.of(1, 2), task -> {
            if (task == 2) {
                host.advance(Duration.ofSeconds(3));
                new CountDownLatch(1).await();
            }
            return new Item(task);
        }));

        assertThat(partial.getFirst()).isInstanceOf(Outcome.Success.class);
        assertThat(discarded).isEmpty();
    }

    // Calls that return some of the results

    @Test
    void a_race_discards_the_result_of_the_loser() throws Exception {
        var both = new CountDownLatch(2);
        TaskCallable<Item, InterruptedException> call = () -> {
            both.countDown();
            both.await();
            return new Item(1);
        };

        Item winner = policy.withoutInterrupts().race(call, call);

        assertThat(discarded).hasSize(1).doesNotContain(winner);
    }

    @Test
    void a_failed_quorum_discards_its_successes() {
        assertThatThrownBy(() -> oneByOne.quorum(2, List.of(1, -1), HandlingDiscardedTest::itemBeforeFailure))
                .isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1);
    }

    @Test
    void an_object_returned_to_the_caller_is_not_discarded() throws Exception {
        Item shared = new Item(1);
        var both = new CountDownLatch(2);
        TaskCallable<Item, InterruptedException> call = () -> {
            both.countDown();
            both.await();
            return shared;
        };

        assertThat(policy.withoutInterrupts().race(call, call)).isSameAs(shared);
        assertThat(discarded).isEmpty();
    }

    @Test
    void results_passed_to_a_collector_are_not_discarded_even_if_the_collector_throws() {
        Collector<Item, List<Item>, List<Item>> failing = Collector.of(
                ArrayList::new,
                (list, item) -> {
                    if (item.task == 2) {
                        throw new IllegalStateException("collector");
                    }
                    list.add(item);
                },
                (a, b) -> a);
        var last = new CountDownLatch(1);

        assertThatThrownBy(() -> policy.collect(
                        List.of(1, 2, 3),
                        task -> {
                            if (task == 3) {
                                last.countDown();
                            } else {
                                last.await();
                            }
                            return new Item(task);
                        },
                        failing))
                .hasMessage("collector");

        assertThat(discardedTasks()).containsExactly(3);
    }

    @Test
    void closing_a_stream_discards_exactly_the_unread_results() {
        Simulation.inManySchedules(_ -> {
            discarded.clear();

            try (Stream<Item> results = oneByOne.withWindow(3).stream(List.of(1, 2, 3), Item::new)) {
                assertThat(results.iterator().next().task).isEqualTo(1);
                Simulation.sleep(1); // lets the other tasks finish
            }

            assertThat(discardedTasks()).containsExactly(2, 3);
        });
    }

    @Test
    void a_stream_that_was_read_to_its_end_discards_nothing() {
        assertThat(policy.stream(Map.of("a", 1, "b", 2), Item::new)).hasSize(2);

        assertThat(discarded).isEmpty();
    }

    // Attempts

    @Test
    void a_hedge_discards_the_result_of_the_slower_attempt() throws Exception {
        var both = new CountDownLatch(2);

        Item item = policy.withoutInterrupts()
                .withHedge(Duration.ofMillis(1))
                .map(Map.of("a", 1), task -> {
                    both.countDown();
                    both.await();
                    return new Item(task);
                })
                .get("a");

        assertThat(discarded).hasSize(1).doesNotContain(item);
    }

    @Test
    void a_retry_discards_each_unwanted_result_before_the_next_attempt() throws Exception {
        List<Integer> before = new ArrayList<>();
        Retry untilThird = Retry.times(5).onResult(result -> discarded.size() < 2);

        Item item = policy.withRetry(untilThird)
                .map(List.of(1), task -> {
                    before.add(discarded.size());
                    return new Item(task);
                })
                .getFirst();

        assertThat(before).containsExactly(0, 1, 2);
        assertThat(discarded).hasSize(2).doesNotContain(item);
    }

    @Test
    void with_returningLastResult_the_last_result_is_not_discarded() throws Exception {
        Item item = policy.withRetry(Retry.times(1).onResult(_ -> true).returningLastResult()).map(List.of(1), Item::new).getFirst();

        assertThat(discarded).hasSize(1).doesNotContain(item);
    }

    @Test
    void a_result_is_discarded_if_the_retry_predicate_or_a_propagator_throws_after_the_function_returns() throws Exception {
        Propagator failing = () -> () -> () -> {
            throw new IllegalStateException("cannot restore");
        };
        Retry broken = Retry.times(1).onResult(_ -> {
            throw new IllegalStateException("cannot tell");
        });

        for (FanOut each : List.of(policy.withPropagator(failing), policy.withRetry(broken))) {
            discarded.clear();
            assertThat(each.outcomes(List.of(1), Item::new)).first().isInstanceOf(Outcome.Failure.class);
            assertThat(discardedTasks()).containsExactly(1);

            discarded.clear();
            each.toleratingAll().scopeRun(scope -> scope.fork(1, Item::new));
            assertThat(discardedTasks()).containsExactly(1);
        }
    }

    // Scopes

    @Test
    void a_failed_scope_discards_results_that_were_never_retrieved() {
        var asked = new AtomicReference<Item>();
        var forks = new ArrayList<Fork<Item>>();

        assertThatThrownBy(() -> policy.scopeRun(scope -> {
                    forks.add(scope.fork(1, Item::new));
                    forks.add(scope.fork(2, Item::new));
                    scope.join();
                    asked.set(forks.getFirst().get());
                    throw new IllegalStateException("block");
                }))
                .hasMessage("block");

        assertThat(discardedTasks()).containsExactly(2);
        assertThat(forks.getFirst().get()).isSameAs(asked.get());
        assertThatThrownBy(forks.getLast()::get)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageMatching("Fork.get of a fork of .*: the scope threw an exception, so this result was discarded.*");
        assertThatThrownBy(forks.getLast()::outcome).hasMessageStartingWith("Fork.outcome of ");
    }

    @Test
    void a_successful_scope_discards_nothing() throws Exception {
        Fork<Item> fork = policy.scope(scope -> scope.fork(1, Item::new));

        assertThat(fork.get().task).isEqualTo(1);
        assertThat(discarded).isEmpty();
    }

    @Test
    void a_failed_scope_discards_the_result_of_its_block() {
        assertThatThrownBy(() -> policy.scope((Scope<IOException> scope) -> {
                    Fork<Item> fork = scope.fork(1, Item::new);
                    scope.join();
                    scope.fork(-1, HandlingDiscardedTest::itemBeforeFailure);
                    return fork.get();
                }))
                .isInstanceOf(IOException.class);

        assertThat(discardedTasks()).containsExactly(1);
    }

    // Pipelines

    @Test
    void a_failed_pipeline_discards_its_buffered_results() {
        var last = new CountDownLatch(1);

        assertThatThrownBy(() -> Pipeline.range(1, 5)
                        .parallel(oneByOne, task -> new Item(task.intValue()))
                        .peek(item -> {
                            if (item.task == 4) {
                                last.countDown();
                            }
                        })
                        .buffer(4)
                        .forEach(item -> {
                            last.await();
                            throw new IOException("disk on fire");
                        }))
                .hasRootCauseMessage("disk on fire");

        assertThat(discardedTasks()).containsExactly(2, 3, 4);
    }

    @Test
    void a_pipeline_releases_results_removed_by_drop_or_distinct_but_not_by_filter() throws Exception {
        List<Item> got = Pipeline.range(1, 7)
                .parallel(releasing, task -> new Item(task.intValue()))
                .drop(2)
                .peek(_ -> assertThat(discardedTasks()).as("results discarded during the run").startsWith(1, 2))
                .distinct(item -> item.task % 3)
                .filter(item -> item.task != 4)
                .toList();

        assertThat(got).extracting(item -> item.task).containsExactly(3, 5);
        assertThat(discardedTasks()).containsExactly(1, 2, 6);
    }

    @Test
    void a_failed_pipeline_discards_the_elements_of_buffered_batches() {
        var last = new CountDownLatch(1);

        assertThatThrownBy(() -> Pipeline.range(1, 8)
                        .parallel(oneByOne, task -> new Item(task.intValue()))
                        .batch(2)
                        .peek(items -> {
                            if (items.getFirst().task == 5) {
                                last.countDown();
                            }
                        })
                        .buffer(4)
                        .forEach(items -> {
                            last.await();
                            throw new IOException("disk on fire");
                        }))
                .hasRootCauseMessage("disk on fire");

        assertThat(discardedTasks()).doesNotContain(1, 2).contains(3, 4, 5, 6);
    }

    @Test
    void a_release_action_on_the_pipeline_policy_also_applies_to_its_stages() {
        assertThatThrownBy(() -> Pipeline.of(1, 2, -1)
                        .parallel(FanOut.limit(1), HandlingDiscardedTest::itemBeforeFailure)
                        .under(releasing)
                        .toList())
                .hasRootCauseMessage("disk on fire");

        assertThat(discardedTasks()).containsExactly(1, 2);
    }

    @Test
    void a_pipeline_discards_neither_source_elements_nor_results_passed_to_a_function() throws Exception {
        List<Item> own = List.of(new Item(1), new Item(2));

        assertThat(Pipeline.from(own).buffer(1).under(releasing).first()).isPresent();
        Pipeline.of(1, 2).parallel(policy, Item::new).map(item -> item.task).filter(task -> task == 1).toList();

        assertThat(discarded).isEmpty();
    }

    @Test
    void a_pipeline_discards_a_result_that_zip_leaves_unpaired() throws Exception {
        Pipeline.of(1, 2).parallel(oneByOne, Item::new).zip(Pipeline.of("a"), (item, _) -> item.task).toList();

        assertThat(discardedTasks()).containsExactly(2);
    }

    @Test
    void a_pipeline_discards_a_result_only_when_no_branch_passes_it_on() throws Exception {
        List<Item> got = Pipeline.of(1, 2, 3)
                .parallel(releasing, Item::new)
                .broadcast(2, branches -> branches.get(0).drop(3).concat(branches.get(1).drop(1)))
                .peek(_ -> assertThat(discardedTasks()).as("results discarded during the run").containsExactly(1))
                .toList();

        assertThat(got).extracting(item -> item.task).containsExactly(2, 3);
        assertThat(discardedTasks()).containsExactly(1);
    }

    // The discard action

    @Test
    void a_result_goes_to_the_first_action_whose_type_matches() {
        List<Object> others = Collections.synchronizedList(new ArrayList<>());
        FanOut both = oneByOne.handlingDiscarded(Object.class, others::add);

        var _ = catchThrowable(() -> both.map(List.of(1, 2, 3), task -> switch (task) {
            case 1 -> new Item(1);
            case 2 -> "text";
            default -> throw new IOException("disk on fire");
        }));

        assertThat(discardedTasks()).containsExactly(1);
        assertThat(others).containsExactly("text");
    }

    @Test
    void closingDiscarded_closes_results() {
        List<Item> items = new ArrayList<>();

        var _ = catchThrowable(() -> FanOut.limit(1).closingDiscarded().map(List.of(1, 2, -1), task -> {
            Item item = itemBeforeFailure(task);
            items.add(item);
            return item;
        }));

        assertThat(items).extracting(item -> item.closed).containsExactly(1, 1);
    }

    @Test
    void an_exception_from_the_action_is_logged_and_the_other_results_are_still_handled() {
        FanOut failing = FanOut.limit(1).handlingDiscarded(Item.class, item -> {
            discarded.add(item);
            throw new IOException("cannot close");
        });

        assertThatThrownBy(() -> failing.map(List.of(1, 2, -1), HandlingDiscardedTest::itemBeforeFailure)).hasMessage("disk on fire");

        assertThat(discardedTasks()).containsExactly(1, 2);
        assertThat(log.messages()).hasSize(2).allMatch("a handler for discarded results failed"::equals);
    }

    @Test
    void cancellation_does_not_interrupt_the_discard_action() throws Exception {
        var interrupted = new ArrayList<Boolean>();
        FanOut inner = FanOut.limit(1).handlingDiscarded(Item.class, _ -> interrupted.add(Thread.currentThread().isInterrupted()));
        CancellableContext context = Context.current().withCancel();

        var _ = catchThrowable(() -> context.run(() -> FanOut.limit(1).forEach(List.of(0), _ -> inner.map(List.of(1, 2), task -> {
            if (task == 2) {
                context.cancel();
            }
            return new Item(task);
        }))));

        assertThat(interrupted).containsExactly(false, false);
    }

    @Test
    void discard_and_unstarted_actions_can_block_and_fan_out_after_the_caller_is_cancelled() {
        Simulation.inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            TaskConsumer<Object, InterruptedException> undo = value -> {
                Simulation.sleep(1);
                FanOut.limit(1).run(() -> undone.add(value));
            };
            FanOut bookings = FanOut.limit(1).handlingDiscarded(String.class, undo).handlingUnstarted(Integer.class, undo);
            CancellableContext request = Context.current().withCancel();

            assertThatThrownBy(() -> request.run(() -> bookings.map(List.of(1, 2, 3), task -> {
                        if (task == 2) {
                            request.cancel();
                        }
                        return "booking " + task;
                    })))
                    .isInstanceOf(CancelledException.class);

            assertThat(undone).containsExactlyInAnyOrder("booking 1", "booking 2", 3);
        });
    }
}
