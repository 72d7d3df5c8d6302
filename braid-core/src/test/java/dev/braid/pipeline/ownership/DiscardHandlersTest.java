package dev.braid.pipeline.ownership;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Propagator;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.io.StringWriter;
import java.lang.ref.WeakReference;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which handler receives a pipeline's discarded result, and when. */
class DiscardHandlersTest {

    private static final FanOut PLAIN = FanOut.limit(1);

    /** Records the calls to discard handlers. Needs no synchronization, because only one thread runs at a time in a simulation. */
    private static final class Calls {

        private final List<String> all = new ArrayList<>();

        FanOut handler(String name) {
            return PLAIN.closingDiscarded(Object.class, result -> all.add(name + " " + result));
        }

        FanOut undo(String name) {
            return PLAIN.handlingDiscarded(Object.class, result -> all.add(name + " " + result));
        }

        Connection open(Object id) {
            return new Connection(id, all);
        }
    }

    private record Connection(Object id, List<String> calls) implements AutoCloseable {

        @Override
        public void close() {
            calls.add("close " + this);
        }

        @Override
        public String toString() {
            return "c" + id;
        }
    }

    enum Nesting {
        FLAT_MAP,
        GROUP_BY,
        USING;

        Pipeline<Object> around(Pipeline<Object> inner) {
            return switch (this) {
                case FLAT_MAP -> Pipeline.of(1).flatMap(_ -> inner);
                case GROUP_BY -> Pipeline.<Object>of(1).groupBy(key -> key, 1, (_, group) -> group.drop(1).concat(inner));
                case USING -> Pipeline.using(StringWriter::new, _ -> inner);
            };
        }
    }

    private static Pipeline<Object> producing(FanOut policy, Object... results) {
        return Pipeline.range(0, results.length).parallel(policy, index -> results[index.intValue()]);
    }

    private static void dropAll(Pipeline<?> pipeline) throws InterruptedException {
        assertThat(pipeline.drop(Long.MAX_VALUE).toList()).isEmpty();
    }

    // Choice of handler

    @Test
    void a_discarded_result_goes_to_the_stage_handler_or_falls_back_to_the_pipeline_handler() {
        inManySchedules(_ -> {
            var calls = new Calls();

            dropAll(producing(calls.handler("own"), 1).concat(producing(PLAIN, 2)).under(calls.handler("under")));

            assertThat(calls.all).containsExactly("own 1", "under 2");
        });
    }

    @Test
    void a_handler_does_not_get_results_from_another_stage_in_the_same_pipeline() {
        inManySchedules(_ -> {
            var calls = new Calls();

            dropAll(producing(calls.handler("first"), 7000).parallel(PLAIN, calls::open));

            assertThat(calls.all).isEmpty();
        });
    }

    @Test
    void a_result_that_a_later_stage_returns_unchanged_keeps_its_original_handler() {
        inManySchedules(_ -> {
            var calls = new Calls();

            dropAll(producing(calls.handler("first"), 7, 7000, calls.open(1)).parallel(calls.handler("second"), result -> result));

            assertThat(calls.all).containsExactly("first 7", "first 7000", "first c1");
        });
    }

    @Test
    void a_new_small_ID_that_equals_the_input_ID_goes_to_the_handler_of_the_later_stage() {
        inManySchedules(_ -> {
            var calls = new Calls();

            dropAll(producing(calls.handler("orders"), 7L).parallel(calls.handler("invoices"), _ -> 7L));

            assertThat(calls.all).containsExactly("invoices 7");
        });
    }

    static List<Object> cachedNumbers() {
        return List.of(1L, 1, (short) 1, (byte) 1, BigInteger.ONE, BigDecimal.ONE);
    }

    @ParameterizedTest
    @MethodSource("cachedNumbers")
    void an_input_is_not_discarded_when_a_function_consumes_it_and_returns_an_equal_cached_number(Object one) {
        inManySchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> orders = producing(calls.handler("orders"), one);

            dropAll(orders.map(order -> order.equals(one) ? one : order));
            dropAll(orders.parallel(PLAIN, _ -> one));
            dropAll(orders.flatMapAll(_ -> List.of(one)));
            dropAll(orders.<Object>scan("", (_, _) -> one));
            dropAll(orders.zip(Pipeline.of(one), (_, index) -> index));

            assertThat(calls.all).isEmpty();
        });
    }

    @Test
    void predicates_and_sinks_get_the_original_cached_instance_of_a_small_boxed_number() {
        inManySchedules(_ -> {
            Object seven = 7L;

            List<Object> ids = producing(new Calls().handler("orders"), seven).map(id -> id).filter(id -> id == seven).toList();

            assertThat(ids).singleElement().isSameAs(seven);
        });
    }

    @ParameterizedTest
    @EnumSource(Nesting.class)
    void an_inner_stage_without_a_handler_uses_the_outer_handler_for_all_results_except_IDs(Nesting nesting) {
        inManySchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> inner = producing(PLAIN, calls.open(1), "a.jpg", 7000L, new UUID(1, 2));

            dropAll(producing(calls.handler("outer")).concat(nesting.around(inner)));

            assertThat(calls.all).containsExactly("outer c1");
        });
    }

    @ParameterizedTest
    @EnumSource(Nesting.class)
    void an_inner_stage_uses_its_own_handler_or_falls_back_to_the_pipeline_handler(Nesting nesting) {
        inManySchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> inner = producing(calls.handler("inner"), calls.open(1)).concat(producing(PLAIN, calls.open(2), 7000L));

            dropAll(producing(calls.handler("outer")).concat(nesting.around(inner)).under(calls.handler("under")));

            assertThat(calls.all).containsExactly("inner c1", "under c2", "under 7000");
        });
    }

    @ParameterizedTest
    @EnumSource(Nesting.class)
    void closingDiscarded_on_one_stage_also_applies_to_all_stages_that_have_no_handler(Nesting nesting) {
        inManySchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> nested = nesting.around(nesting.around(producing(PLAIN, calls.open(2))));

            dropAll(producing(PLAIN, calls.open(1))
                    .concat(nested, producing(PLAIN.closingDiscarded()), producing(calls.handler("own"), calls.open(3))));

            assertThat(calls.all).containsExactly("close c1", "close c2", "own c3");
        });
    }

    @Test
    void no_discard_handler_is_called_when_a_propagator_fails() {
        Propagator failing = () -> () -> () -> {
            throw new IllegalStateException("cannot restore");
        };
        inManySchedules(_ -> {
            var calls = new Calls();

            assertThatThrownBy(() -> Pipeline.of(7000)
                            .parallel(calls.handler("own"), id -> id + 1)
                            .under(calls.handler("under").withPropagator(failing))
                            .count())
                    .hasRootCauseMessage("cannot restore");

            assertThat(calls.all).isEmpty();
        });
    }

    // Undo actions

    static Stream<Named<UnaryOperator<Pipeline<Object>>>> skippingStages() {
        return Stream.of(
                named("drop", in -> in.drop(2)),
                named("distinct", in -> in.distinct(_ -> "same")),
                named("distinctWithin", in -> in.distinctWithin(1, _ -> "same")),
                named("sample", in -> in.sample(ofSeconds(9))),
                named("debounce", in -> in.debounce(ofSeconds(9))),
                named("batches", in -> in.batch(2).drop(1).flatMapAll(batch -> batch)));
    }

    @ParameterizedTest
    @MethodSource("skippingStages")
    void a_result_that_is_skipped_on_purpose_is_released_but_not_undone(UnaryOperator<Pipeline<Object>> skipping) {
        inFewSchedules(_ -> {
            var calls = new Calls();
            FanOut both = calls.undo("undo").closingDiscarded(Long.class, id -> calls.all.add("release " + id));

            List<Object> kept = skipping.apply(producing(both, 1L, 2L, 3L)).toList();

            assertThat(kept).hasSize(1);
            assertThat(calls.all).hasSize(2).allMatch(call -> call.startsWith("release") && !call.endsWith(kept.getFirst().toString()));
        });
    }

    @Test
    void results_that_are_too_few_for_a_sliding_window_are_undone_only_after_a_failure() {
        inFewSchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> ids = producing(calls.undo("undo"), 1L, 2L);

            assertThat(ids.sliding(3).toList()).isEmpty();
            assertThat(calls.all).isEmpty();

            Pipeline<Object> failing = ids.concat(Pipeline.of("x").map(Long::valueOf));
            assertThatThrownBy(failing.groupBy(_ -> 0, 1, (_, group) -> group.sliding(3))::toList)
                    .isInstanceOf(NumberFormatException.class);
            assertThat(calls.all).containsExactly("undo 1", "undo 2");
        });
    }

    @Test
    void an_ID_that_distinct_has_kept_is_undone_once_if_the_run_fails_before_delivering_it() {
        inFewSchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> ids = producing(calls.undo("undo"), 7000L, 7000L).distinct();

            assertThatThrownBy(ids.concat(Pipeline.of("x").map(Long::valueOf))::toList).isInstanceOf(NumberFormatException.class);

            assertThat(calls.all).containsExactly("undo 7000");
        });
    }

    @ParameterizedTest
    @EnumSource(Nesting.class)
    void an_undo_action_never_gets_the_results_of_a_nested_stage(Nesting nesting) {
        inFewSchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> inner = producing(PLAIN, calls.open(1), calls.open(2));

            producing(calls.undo("outer")).concat(nesting.around(inner)).peek(_ -> sleep(1)).first();

            assertThat(calls.all).isEmpty();
        });
    }

    @Test
    void under_rejects_an_undo_action_and_names_the_remedy() {
        FanOut undoing = new Calls().undo("undo");

        assertThatThrownBy(() -> Pipeline.of(1).under(undoing))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("handlingDiscarded", "its stage's policy", "closingDiscarded(type, action)");
        assertThatThrownBy(() -> Pipeline.of(1).under(policy -> policy.handlingDiscarded(Long.class, _ -> {})))
                .isInstanceOf(IllegalArgumentException.class);
    }

    // The count() sink

    @Test
    void count_does_not_pass_counted_results_to_an_undo_handler() {
        inManySchedules(_ -> {
            var calls = new Calls();

            assertThat(producing(calls.undo("undo"), "a.jpg", calls.open(1)).count()).isEqualTo(2);

            assertThat(calls.all).isEmpty();
        });
    }

    @Test
    void count_closes_each_result_as_soon_as_the_result_is_counted() {
        inManySchedules(_ -> {
            var calls = new Calls();

            producing(PLAIN.closingDiscarded(), calls.open(1), calls.open(2)).peek(each -> calls.all.add("see " + each)).count();

            assertThat(calls.all).containsExactly("see c1", "close c1", "see c2", "close c2");
        });
    }

    @Test
    void count_does_not_close_a_result_when_closingDiscarded_is_set_only_on_an_earlier_stage() {
        inManySchedules(_ -> {
            var calls = new Calls();
            Connection report = calls.open("report");

            producing(PLAIN.closingDiscarded(), "a", "b").parallel(PLAIN, _ -> report).peek(_ -> calls.all.add("write")).count();

            assertThat(calls.all).containsExactly("write", "write");
        });
    }

    @Test
    void P8_count_does_not_keep_a_result_when_closingDiscarded_is_set_only_on_an_earlier_stage() throws InterruptedException {
        List<WeakReference<Object>> seen = new ArrayList<>();

        Pipeline.range(0, 100).parallel(PLAIN.closingDiscarded(), id -> id).parallel(PLAIN, _ -> new StringWriter()).peek(each -> {
            seen.add(new WeakReference<>(each));
            if (seen.size() == 100) {
                System.gc();
                assertThat(seen.subList(1, 90)).allMatch(result -> result.refersTo(null));
            }
        }).count();

        assertThat(seen).hasSize(100);
    }

    @ParameterizedTest
    @EnumSource(Nesting.class)
    void count_calls_the_release_action_of_an_enclosing_stage_but_does_not_close_for_it(Nesting nesting) {
        inManySchedules(_ -> {
            var calls = new Calls();
            Pipeline<Object> inner = nesting.around(producing(PLAIN, calls.open(1)));

            producing(calls.handler("outer")).concat(inner).count();
            producing(PLAIN.closingDiscarded()).concat(inner).count();

            assertThat(calls.all).containsExactly("outer c1");
        });
    }

    @Test
    void count_closes_a_result_that_a_stage_with_closingDiscarded_has_passed_on() {
        inManySchedules(_ -> {
            var calls = new Calls();

            producing(PLAIN, calls.open(1)).parallel(PLAIN.closingDiscarded(), connection -> connection).count();

            assertThat(calls.all).containsExactly("close c1");
        });
    }

    // Shared objects

    @Test
    void an_object_that_one_branch_receives_is_not_closed_when_another_branch_drops_it() {
        UnaryOperator<Pipeline<Object>> skipping = all -> all.parallel(PLAIN.closingDiscarded(), each -> each).drop(9);
        List<UnaryOperator<Pipeline<Object>>> branches = List.of(
                skipping,
                all -> all.groupBy(_ -> 0, 1, (_, group) -> skipping.apply(group)),
                all -> all.flatMap(each -> skipping.apply(Pipeline.of(each))),
                all -> skipping.apply(all.batch(2).flatMapAll(batch -> batch)));
        inManySchedules(_ -> {
            var calls = new Calls();

            for (UnaryOperator<Pipeline<Object>> branch : branches) {
                Pipeline.<Object>of(calls.open(1)).<Object>broadcast(all -> all, branch).forEach(_ -> {});
                producing(PLAIN.closingDiscarded(), calls.open(2)).<Object>broadcast(all -> all, branch).forEach(_ -> {});
            }

            assertThat(calls.all).isEmpty();
        });
    }

    @Test
    void each_branch_discards_its_own_result_when_both_return_the_same_file_name() {
        inManySchedules(_ -> {
            var calls = new Calls();

            dropAll(Pipeline.of("a.jpg").<String>broadcast(
                    names -> names.parallel(calls.handler("east"), name -> name),
                    names -> names.parallel(calls.handler("west"), name -> name)));

            assertThat(calls.all).containsExactlyInAnyOrder("east a.jpg", "west a.jpg");
        });
    }

    @Test
    void a_pooled_object_is_tracked_as_a_new_result_when_another_task_borrows_it() {
        inManySchedules(_ -> {
            Queue<Object> pool = new ArrayDeque<>(List.of(new Object()));

            Pipeline.of(0, 1)
                    .parallel(PLAIN.closingDiscarded(Object.class, pool::add), delay -> {
                        sleep(delay);
                        return pool.remove();
                    })
                    .map(borrowed -> {
                        pool.add(borrowed);
                        sleep(2);
                        return "used";
                    })
                    .first();

            assertThat(pool).hasSize(1);
        });
    }

    @Test
    void an_object_that_several_tasks_return_is_not_discarded_if_the_sink_returns_it() {
        inManySchedules(_ -> {
            var calls = new Calls();
            Connection shared = calls.open(1);

            Pipeline.of(0, 1)
                    .parallel(PLAIN.closingDiscarded(), delay -> {
                        sleep(delay);
                        return shared;
                    })
                    .peek(_ -> sleep(2))
                    .first();

            assertThat(calls.all).isEmpty();
        });
    }

    // Timing of discards

    @Test
    void using_discards_leftover_results_before_closing_its_resource() {
        inManySchedules(_ -> {
            var calls = new Calls();

            Pipeline.using(() -> calls.open("db"), _ -> producing(calls.undo("undo"), 1, 2)).peek(_ -> sleep(1)).first();

            assertThat(calls.all).containsExactly("undo 2", "close cdb");
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void results_that_are_left_at_the_end_are_discarded_on_the_calling_thread(boolean fails) {
        inManySchedules(_ -> {
            List<Thread> threads = new ArrayList<>();
            FanOut policy = PLAIN.handlingDiscarded(Object.class, _ -> threads.add(Thread.currentThread()));
            Pipeline<Object> results = producing(policy, 1, 2, 3, 4).buffer(1).peek(_ -> sleep(1));

            if (fails) {
                assertThatThrownBy(() -> results.forEach(_ -> {
                    throw new IOException("disk on fire");
                })).hasRootCauseMessage("disk on fire");
            } else {
                results.first();
            }

            assertThat(threads).hasSize(3).containsOnly(Thread.currentThread());
        });
    }

    // What user code sees

    @Test
    void the_functions_and_observers_of_a_downstream_policy_get_the_unwrapped_result() {
        inManySchedules(_ -> {
            List<Object> seen = new ArrayList<>();
            Observer observer = new Observer() {
                @Override
                public OfRun observe(Run run) {
                    return new OfRun() {
                        @Override
                        public OfTask taskStarted(Task task, Object element, Supplier<String> text) {
                            seen.add(element);
                            return new OfTask() {};
                        }
                    };
                }
            };
            FanOut later = PLAIN.withObserver(observer)
                    .withLimitPer(seen::add, 1)
                    .withPermits(Permits.of(1).weighing(element -> seen.add(element) ? 1 : 0))
                    .withTaskNames(seen::add);

            assertThatThrownBy(() -> producing(new Calls().handler("own"), "a.jpg")
                            .parallel(later, _ -> {
                                throw new IOException("HTTP 500");
                            })
                            .toList())
                    .hasRootCauseMessage("HTTP 500");

            assertThat(seen).hasSizeGreaterThanOrEqualTo(4).containsOnly("a.jpg");
        });
    }

    @Test
    void a_failure_note_identifies_the_result_that_made_the_function_throw() {
        inManySchedules(_ -> assertThatThrownBy(() -> producing(new Calls().handler("own"), "a.jpg")
                        .distinct(_ -> {
                            throw new IllegalStateException("no key");
                        })
                        .under(policy -> policy.withTaskNames(file -> file))
                        .toList())
                .hasStackTraceContaining("distinct: element 0 (a.jpg) failed"));
    }

    @Test
    void a_parallel_sink_does_not_close_the_results_that_its_consumer_accepted() {
        inFewSchedules(_ -> {
            var calls = new Calls();

            Pipeline.of(1, 2).parallel(PLAIN, calls::open).forEach(PLAIN.closingDiscarded(), each -> calls.all.add("store " + each));

            assertThat(calls.all).containsExactly("store c1", "store c2");
        });
    }

    @Test
    void a_parallel_sink_calls_no_discard_handler_even_if_its_tasks_return_after_a_failure() {
        inFewSchedules(_ -> {
            var calls = new Calls();
            Pipeline<Integer> seconds = Pipeline.of(1, 2, 3).under(calls.handler("pipeline"));

            assertThatThrownBy(() -> seconds.forEach(calls.undo("sink").withLimit(3), each -> {
                Context.shielded().run(() -> sleep(each));
                if (each == 2) {
                    throw new IllegalStateException("disk full");
                }
            })).hasMessage("disk full");

            assertThat(calls.all).isEmpty();
        });
    }
}
