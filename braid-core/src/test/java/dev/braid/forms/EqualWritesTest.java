package dev.braid.forms;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CompletionQueue;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.Propagator;
import dev.braid.Retry;
import dev.braid.Scope;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** No form undoes a write that it delivers, and none guesses whether two equal objects are one write. */
class EqualWritesTest {

    private static final String REMEDY = "handlingDiscarded(type, key, action)";

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    private record OrderId(int value) {}

    /** Never equal to another instance. */
    private static final class Order {

        final int id;

        Order(int id) {
            this.id = id;
        }
    }

    /** What a task returns for a row. */
    enum Result {
        SMALL_NUMBER(row -> (long) row),
        LARGE_NUMBER(row -> 7_000L + row),
        STRING(row -> "order " + row),
        LONG_STRING(row -> row + "x".repeat(2_000_000)),
        A_UUID(row -> new UUID(0, row)),
        PATH(row -> Path.of("orders", "" + row)),
        A_URI(row -> URI.create("urn:order:" + row)),
        KEY(Order::new),
        RECORD(OrderId::new);

        @SuppressWarnings("ImmutableEnumChecker") // stateless
        private final IntFunction<Object> ofRow;

        Result(IntFunction<Object> ofRow) {
            this.ofRow = ofRow;
        }

        FanOut undoingInto(List<Object> undone) {
            return this == KEY ? FanOut.limit(4).handlingDiscarded(Order.class, order -> order.id, undone::add) : undoing(undone);
        }
    }

    /**
     * A call in which task 1 returns after a second, and task 2 later, and only the result of task 1 is delivered. The forms up to
     * {@link #FIRST} deliver nothing until both have returned.
     */
    enum Form {
        HEDGE,
        HEDGED_STREAM,
        HEDGED_STAGE,
        HEDGED_PART,
        HEDGED_SUBMIT,
        RACE,
        FIRST_SUCCESS,
        FIRST_SUCCESS_OF_A_MAP,
        QUORUM,
        TOLERANT_MAP,
        OUTCOMES,
        SCOPE,
        INVOKE_ALL,
        TO_LIST,
        TOLERANT_STAGE,
        MERGE,
        DISTINCT,
        FIRST,
        COLLECT,
        STREAM,
        COMPLETION_QUEUE,
        PARTS,
        PARTS_WITH_POLICIES,
        ANY,
        FOR_EACH,
        PARALLEL_FOR_EACH,
        FOR_EACH_ON_CALLER,
        PIPELINE_STREAM,
        PUBLISHER,
        INNER_PIPELINES;

        boolean deliversAtEnd() {
            return compareTo(FIRST) <= 0;
        }

        void run(FanOut policy, IntFunction<Object> write) throws Exception {
            TaskFunction<Integer, Object, Exception> task = number -> Context.shielded().call(() -> {
                sleep(2 * number - 1);
                return write.apply(number);
            });
            var attempts = new AtomicInteger();
            TaskFunction<Object, Object, Exception> hedged = _ -> task.apply(attempts.incrementAndGet() == 1 ? 2 : 1);
            FanOut hedging = policy.withHedge(ofSeconds(1));
            FanOut timed = policy.withTaskTimeout(ofSeconds(2)).discardingLateResults().toleratingAll();
            List<Integer> both = List.of(1, 2);
            Pipeline<Object> stage = Pipeline.from(both).parallel(policy, task);
            Pipeline<Object> merged = Pipeline.of(1).parallel(policy, task).merge(Pipeline.of(2).parallel(policy, task));
            Object _ = switch (this) {
                case HEDGE -> hedging.call(() -> hedged.apply(0));
                case HEDGED_STREAM -> first(hedging.toleratingAll().stream(List.of(0), hedged));
                case HEDGED_STAGE -> Pipeline.of(0).parallel(hedging.toleratingAll(), hedged).count();
                case HEDGED_PART -> FanOut.unlimited().parts(parts -> parts.optional("order", hedging, () -> hedged.apply(0)).or("none"));
                case HEDGED_SUBMIT -> inExecutor(hedging, executor -> List.of(executor.submit(() -> hedged.apply(0))));
                case RACE -> policy.<Object, Exception, Exception>race(() -> task.apply(1), () -> task.apply(2));
                case FIRST_SUCCESS -> policy.firstSuccess(both, task);
                case FIRST_SUCCESS_OF_A_MAP -> policy.firstSuccess(FanOut.keyed(both), task);
                case QUORUM -> policy.quorum(1, both, task);
                case TOLERANT_MAP -> timed.map(both, task);
                case OUTCOMES -> timed.outcomes(both, task);
                case SCOPE -> forkAll(timed, both, task);
                case INVOKE_ALL -> inExecutor(timed, executor ->
                        executor.invokeAll(List.<Callable<Object>>of(() -> task.apply(1), () -> task.apply(2))).subList(0, 1));
                case TO_LIST -> stage.take(1).toList();
                case TOLERANT_STAGE -> Pipeline.from(both).parallel(timed, task).toList();
                case MERGE -> merged.first();
                case DISTINCT -> stage.distinct().first();
                case FIRST -> stage.first();
                case COLLECT -> timed.collect(both, task, Collectors.toList());
                case STREAM -> first(policy.stream(both, task));
                case COMPLETION_QUEUE -> policy.scope((Scope<Exception> scope) -> {
                    CompletionQueue<Object, Exception> queue = scope.completionQueue();
                    both.forEach(each -> queue.fork(each, task));
                    var _ = queue.next();
                    return "done";
                });
                case PARTS, PARTS_WITH_POLICIES -> policy.parts(parts -> {
                    FanOut own = FanOut.unlimited();
                    var needed = this == PARTS ? parts.optional("1", () -> task.apply(1)) : parts.optional("1", own, () -> task.apply(1));
                    var _ = this == PARTS ? parts.optional("2", () -> task.apply(2)) : parts.optional("2", own, () -> task.apply(2));
                    var _ = needed.or("none");
                    parts.cancelOptional();
                    return "done";
                });
                case ANY -> stage.any(_ -> true);
                case FOR_EACH, PARALLEL_FOR_EACH, FOR_EACH_ON_CALLER -> consume(stage.take(1));
                case PUBLISHER -> Pipeline.from(stage.take(1).publisher()).count();
                case PIPELINE_STREAM -> first(stage.take(1).stream());
                case INNER_PIPELINES -> Pipeline.of(0).flatMap(_ -> merged.take(1)).count();
            };
        }

        private Object consume(Pipeline<Object> results) throws InterruptedException {
            switch (this) {
                case PARALLEL_FOR_EACH -> results.forEach(FanOut.limit(2), _ -> {});
                case FOR_EACH_ON_CALLER -> results.forEachOnCaller(_ -> {});
                default -> results.forEach(_ -> {});
            }
            return this;
        }

        private static Object first(Stream<Object> results) {
            try (results) {
                return results.findFirst().orElseThrow();
            }
        }

        private static Object inExecutor(FanOut policy, TaskFunction<ExecutorService, List<Future<Object>>, Exception> submit)
                throws Exception {
            try (ExecutorService executor = policy.executor()) {
                List<Future<Object>> futures;
                try {
                    futures = submit.apply(executor);
                } finally {
                    sleep(60); // close() would wait in real time
                }
                return futures.getFirst().get();
            } catch (ExecutionException e) {
                throw (Exception) e.getCause();
            }
        }
    }

    private static FanOut undoing(List<Object> undone) {
        return FanOut.limit(4).handlingDiscarded(Object.class, undone::add);
    }

    private static Object forkAll(FanOut policy, List<Integer> tasks, TaskFunction<Integer, Object, Exception> task) throws Exception {
        List<Fork<Object>> forks = new ArrayList<>();
        policy.scopeRun((Scope<Exception> scope) -> tasks.forEach(each -> forks.add(scope.fork(each, task))));
        return forks;
    }

    static Stream<Arguments> formsAndResults() {
        return Stream.of(Form.values()).flatMap(form -> Stream.of(Result.values()).map(result -> Arguments.of(form, result)));
    }

    static Stream<Arguments> formsAndKeyedResults() {
        return formsAndResults().filter(each -> each.get()[1] != Result.RECORD);
    }

    @ParameterizedTest
    @MethodSource("formsAndKeyedResults")
    void a_write_that_the_call_delivers_is_not_undone(Form form, Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            form.run(result.undoingInto(undone), _ -> result.ofRow.apply(7));

            assertThat(undone.size()).isZero();
        });
    }

    @ParameterizedTest
    @MethodSource("formsAndResults")
    void a_write_to_another_row_is_undone_once(Form form, Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            List<Object> written = List.of(result.ofRow.apply(1), result.ofRow.apply(2));

            form.run(result.undoingInto(undone), task -> written.get(task - 1));

            assertThat(undone.stream().map(written::indexOf)).containsExactly(1);
        });
    }

    @ParameterizedTest
    @EnumSource
    void the_very_same_object_is_one_write(Form form) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            var shared = new OrderId(7);

            form.run(undoing(undone), _ -> shared);

            assertThat(undone).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_call_fails_rather_than_undo_an_object_that_equals_one_that_it_delivers(Form form) {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            assertThatThrownBy(() -> form.run(undoing(undone), _ -> new OrderId(7)))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContainingAll("OrderId", REMEDY, "result -> new Object()");

            assertThat(undone).filteredOn(OrderId.class::isInstance).hasSize(form.deliversAtEnd() ? 2 : 0);
        });
    }

    @ParameterizedTest
    @EnumSource
    void results_with_different_keys_are_separate_writes_even_if_they_are_equal_or_identical(Form form) {
        for (IntFunction<Object> hold : List.<IntFunction<Object>>of(_ -> new OrderId(7), _ -> 2, _ -> 2_000)) {
            inFewSchedules(_ -> {
                List<Object> undone = new ArrayList<>();
                FanOut policy = FanOut.limit(4).handlingDiscarded(hold.apply(0).getClass(), _ -> new Object(), undone::add);

                form.run(policy, hold);

                assertThat(undone).containsExactly(hold.apply(0));
            });
        }
    }

    @SuppressWarnings("EqualsHashCode") // only one of the two methods throws
    private record Detached(boolean hasHashCode) {

        @Override
        public boolean equals(Object other) {
            throw new IllegalStateException("no session");
        }

        @Override
        public int hashCode() {
            if (!hasHashCode) {
                throw new StackOverflowError();
            }
            return 0;
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "DISTINCT")
    void objects_whose_comparison_throws_are_unequal(Form form) {
        for (boolean hasHashCode : List.of(true, false)) {
            inFewSchedules(_ -> {
                List<Object> undone = new ArrayList<>();

                form.run(undoing(undone), _ -> new Detached(hasHashCode));

                assertThat(undone).hasSize(1);
            });
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_failed_call_undoes_each_write_once_and_each_equal_object(Result result) {
        TaskFunction<Integer, Object, Exception> task = number -> {
            sleep(number);
            if (number == 3) {
                throw new IOException("sold out");
            }
            return result.ofRow.apply(7);
        };
        List<Integer> tasks = List.of(1, 2, 3);
        List<TaskFunction<FanOut, Object, Exception>> calls = List.of(
                policy -> policy.map(tasks, task),
                policy -> policy.quorum(3, tasks, task),
                policy -> policy.all(() -> task.apply(1), () -> task.apply(2), () -> task.apply(3), (first, _, _) -> first),
                policy -> forkAll(policy, tasks, task),
                policy -> Pipeline.from(tasks).parallel(policy, task).toList());
        for (var call : calls) {
            inFewSchedules(_ -> {
                List<Object> undone = new ArrayList<>();

                assertThatThrownBy(() -> call.apply(result.undoingInto(undone))).hasStackTraceContaining("sold out");

                assertThat(undone.size()).isEqualTo(result == Result.RECORD ? 2 : 1);
            });
        }
    }

    @Test
    void P2_a_call_that_has_failed_anyway_leaves_the_write_and_adds_the_refusal_as_suppressed() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            TaskFunction<Integer, Object, Exception> task = seconds -> {
                sleep(seconds);
                if (seconds == 3) {
                    throw new IllegalArgumentException("sold out");
                }
                return new OrderId(7);
            };

            List<Throwable> thrown = List.of(
                    catchThrowable(() -> undoing(undone).collect(List.of(1, 3, 2), task, Collectors.toList())),
                    catchThrowable(() -> Pipeline.of(1, 3, 2).parallel(undoing(undone), task).forEach(_ -> {})),
                    catchThrowable(() -> undoing(undone).scopeRun((Scope<Exception> scope) -> {
                        Fork<Object> retrieved = scope.fork(1, task);
                        var _ = scope.fork(2, task);
                        scope.join();
                        task.apply(retrieved.get() == null ? 0 : 3);
                    })));

            assertThat(thrown).allSatisfy(each -> assertThat(each).hasMessage("sold out").hasStackTraceContaining(REMEDY));
            assertThat(undone).isEmpty();
        });
    }

    @Test
    void a_write_that_is_left_in_place_is_logged_even_if_the_calls_exception_has_no_room_for_the_refusal() {
        inFewSchedules(_ -> {
            var full = new IllegalArgumentException("sold out");
            IntStream.range(0, 100).forEach(_ -> full.addSuppressed(new IOException()));
            int before = log.messages().size();

            assertThatThrownBy(() -> Pipeline.of(1, 2).parallel(undoing(new ArrayList<>()), _ -> new OrderId(7)).forEach(_ -> {
                sleep(1);
                throw full;
            })).isSameAs(full);

            assertThat(log.messages()).hasSize(before + 1).last().asString().contains("was not undone");
        });
    }

    @Test
    void an_endless_stream_fails_soon_after_it_has_left_a_write_in_place() {
        inFewSchedules(_ -> {
            FanOut policy = undoing(new ArrayList<>()).withTaskTimeout(ofSeconds(2)).discardingLateResults().toleratingAll();
            TaskFunction<Long, Object, Exception> task = number -> Context.shielded().call(() -> {
                sleep(number == 5 ? 3 : 1);
                return new OrderId(7);
            });

            assertThatThrownBy(() -> policy.stream(Stream.iterate(0L, n -> n + 1), task).forEach(_ -> {})).hasMessageContaining(REMEDY);
            assertThatThrownBy(() -> Pipeline.range(0, Long.MAX_VALUE).parallel(policy, task).count()).hasMessageContaining(REMEDY);
        });
    }

    @ParameterizedTest
    @EnumSource
    void a_rejected_result_is_undone_before_a_retry_that_returns_an_equal_one(Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            List<Integer> undoneAtStart = new ArrayList<>();
            FanOut policy = result.undoingInto(undone).withRetry(Retry.times(1).onResult(_ -> undoneAtStart.size() % 2 == 1));
            TaskFunction<Integer, Object, Exception> task = _ -> {
                undoneAtStart.add(undone.size());
                return result.ofRow.apply(7);
            };

            assertThat(policy.map(List.of(0), task)).hasSize(1);
            assertThat(Pipeline.of(0).parallel(policy, task).toList()).hasSize(1);

            assertThat(undoneAtStart).containsExactly(0, 1, 1, 2);
            assertThat(undone.size()).isEqualTo(2);
        });
    }

    @Test
    void a_late_record_is_undone_before_its_retry_even_if_an_equal_one_has_been_delivered() {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            var attempts = new AtomicInteger();
            FanOut policy = undoing(undone).withLimit(1).withTaskTimeout(ofSeconds(2)).withRetry(Retry.times(1).onTimeout());
            TaskFunction<Integer, Object, Exception> task = _ -> {
                try {
                    sleep(attempts.incrementAndGet() % 3 == 2 ? 3 : 1);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                return new OrderId(7);
            };

            assertThat(policy.collect(List.of(1, 2), task, Collectors.counting())).isEqualTo(2);
            assertThat(Pipeline.of(1, 2).parallel(policy, task).count()).isEqualTo(2);

            assertThat(undone).hasSize(2);
        });
    }

    @Test
    void a_rejected_result_does_not_undo_a_write_that_another_task_has_returned() throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        var attempts = new AtomicInteger();
        FanOut policy = undoing(undone).withLimit(1).withRetry(Retry.times(1).onResult(_ -> attempts.get() == 2));

        assertThat(policy.map(List.of(1, 2), _ -> attempts.incrementAndGet() < 3 ? 7_000L : 8_000L)).containsExactly(7_000L, 8_000L);

        assertThat(undone).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void two_parts_with_their_own_actions_have_separate_results(Result result) {
        List<Function<List<Object>, FanOut>> handlers =
                List.of(result::undoingInto, released -> FanOut.limit(1).closingDiscarded(Object.class, released::add));
        for (var handler : handlers) {
            inFewSchedules(_ -> {
                List<Object> orders = new ArrayList<>();
                List<Object> invoices = new ArrayList<>();
                List<Object> parcels = new ArrayList<>();

                assertThatThrownBy(() -> FanOut.unlimited().parts(parts -> {
                    var _ = parts.required("order", handler.apply(orders), () -> result.ofRow.apply(7));
                    var _ = parts.required("invoice", handler.apply(invoices), () -> result.ofRow.apply(7));
                    var _ = parts.required("parcel", handler.apply(parcels), () -> result.ofRow.apply(7)).get();
                    sleep(1);
                    throw new IOException("sold out");
                })).hasMessage("sold out").hasNoSuppressedExceptions();

                assertThat(List.of(orders.size(), invoices.size(), parcels.size())).containsExactly(1, 1, 0);
            });
        }
    }

    @Test
    void two_parts_with_their_own_actions_are_both_undone_if_they_return_the_same_constant() {
        List<String> undone = new CopyOnWriteArrayList<>();

        assertThatThrownBy(() -> FanOut.unlimited().parts(parts -> {
            for (String name : List.of("order", "invoice")) {
                var _ = parts.optional(name, FanOut.limit(1).handlingDiscarded(Boolean.class, _ -> undone.add(name)), () -> true);
            }
            assertThat(parts.missing()).isEmpty();
            throw new IOException("sold out");
        })).hasMessage("sold out");

        assertThat(undone).containsExactlyInAnyOrder("order", "invoice");
    }

    @ParameterizedTest
    @EnumSource
    void a_scope_that_fails_after_its_block_undoes_the_retrieved_result_that_the_block_returned(Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            assertThatThrownBy(() -> result.undoingInto(undone).withTimeout(ofSeconds(1)).scope((Scope<Exception> scope) -> {
                Fork<Object> order = scope.fork(() -> result.ofRow.apply(7));
                scope.join();
                Context.shielded().run(() -> sleep(2));
                return order.get();
            })).hasMessageContaining("deadline");

            assertThat(undone.size()).isEqualTo(1);
        });
    }

    /** A way to put stages after an input. */
    enum Nesting {
        NONE,
        FLAT_MAP,
        GROUP_BY,
        BALANCE,
        BROADCAST;

        Pipeline<Object> apply(Pipeline<Object> input, UnaryOperator<Pipeline<Object>> stages) {
            return switch (this) {
                case NONE -> stages.apply(input);
                case FLAT_MAP -> input.flatMap(each -> stages.apply(Pipeline.of(each)));
                case GROUP_BY -> input.groupBy(_ -> 0, 1, (_, group) -> stages.apply(group));
                case BALANCE -> input.balance(2, stages);
                case BROADCAST -> input.broadcast(1, branches -> stages.apply(branches.getFirst()));
            };
        }
    }

    @ParameterizedTest
    @EnumSource
    void a_stage_that_returns_a_new_version_of_its_input_can_still_undo_it(Nesting second) {
        for (Nesting first : Nesting.values()) {
            inFewSchedules(_ -> {
                List<Object> undone = new ArrayList<>();
                UnaryOperator<Pipeline<Object>> updating = updatingUnder(Result.KEY.undoingInto(undone));
                Pipeline<Object> paid = second.apply(first.apply(updating.apply(Pipeline.of(7)), updating), updating);

                assertThatThrownBy(paid.concat(Pipeline.of("x").map(Integer::valueOf))::toList).isInstanceOf(NumberFormatException.class);

                assertThat(undone).as("%s", first).hasSize(1);
            });
        }
    }

    private static UnaryOperator<Pipeline<Object>> updatingUnder(FanOut policy) {
        return input -> input.parallel(policy, _ -> new Order(7));
    }

    @ParameterizedTest
    @EnumSource
    void merged_inputs_compare_their_writes_whatever_stages_lie_between(Nesting nesting) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            FanOut policy = Result.KEY.undoingInto(undone);
            FanOut other = FanOut.limit(1).handlingDiscarded(String.class, _ -> {});
            Pipeline<Object> slow = Pipeline.of(7).parallel(policy, id -> Context.shielded().call(() -> {
                sleep(2);
                return new Order(id);
            }));
            Pipeline<Object> fast = updatingUnder(policy).apply(Pipeline.of(7)).peek(_ -> sleep(1));

            assertThat(fast.merge(nesting.apply(slow, input -> input.parallel(other, order -> order))).first()).isPresent();

            assertThat(undone).isEmpty();
        });
    }

    @Test
    void P8_idle_groups_do_not_each_retain_a_window_of_delivered_objects() throws InterruptedException {
        List<WeakReference<Object>> seen = new ArrayList<>();
        FanOut policy = undoing(new CopyOnWriteArrayList<>());
        var allSeen = new CountDownLatch(1);

        Pipeline.<Integer>generate(out -> {
            for (int i = 0; i < 800; i++) {
                out.emit(i);
            }
            allSeen.await();
        }).groupBy(id -> id % 100, 100, (_, group) -> group.parallel(policy, Order::new)).forEach(order -> {
            seen.add(new WeakReference<>(order));
            if (seen.size() == 800) {
                System.gc();
                assertThat(seen.stream().filter(each -> !each.refersTo(null)).count()).isLessThan(400);
                allSeen.countDown();
            }
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RECORD")
    void a_late_part_does_not_undo_a_write_that_a_running_part_is_about_to_return(Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            FanOut timed = FanOut.limit(1).withTaskTimeout(ofSeconds(1)).discardingLateResults();
            TaskFunction<Integer, Object, Exception> write = seconds -> Context.shielded().call(() -> {
                sleep(seconds);
                return result.ofRow.apply(7);
            });

            result.undoingInto(undone).parts(parts -> {
                var _ = parts.required("slow", () -> write.apply(3));
                return parts.optional("late", timed, () -> write.apply(2)).or("none");
            });

            assertThat(undone.size()).isZero();
        });
    }

    @Test
    void a_late_reservation_with_a_key_is_undone_before_its_retry_and_after_a_join() {
        inFewSchedules(_ -> {
            var held = new AtomicInteger();
            var attempts = new AtomicInteger();
            FanOut policy = FanOut.limit(1)
                    .withTaskTimeout(ofSeconds(2))
                    .handlingDiscarded(Integer.class, _ -> new Object(), quantity -> held.addAndGet(-quantity));
            TaskFunction<Integer, Integer, Exception> reserve = seconds -> {
                assertThat(held.getAndAdd(2)).isZero();
                try {
                    sleep(seconds);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                }
                return 2;
            };

            policy.toleratingAll().scopeRun((Scope<Exception> scope) -> {
                var _ = scope.fork(3, reserve);
                scope.join();
                assertThat(held).hasValue(0);
            });
            policy.withRetry(Retry.times(1).onTimeout()).call(() -> reserve.apply(attempts.incrementAndGet() == 1 ? 3 : 1));

            assertThat(held).hasValue(2);
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RECORD")
    void a_write_that_a_stage_has_skipped_is_not_undone_by_an_equal_result_that_is_left_behind(Result result) {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            Pipeline<Object> rows = Pipeline.of(7, 8, 7).parallel(result.undoingInto(undone), result.ofRow::apply).peek(_ -> sleep(1));

            assertThat(rows.drop(1).first()).isPresent();
            assertThat(rows.distinct(row -> row instanceof Order order ? order.id : row).drop(1).first()).isPresent();

            assertThat(undone.size()).isZero();
        });
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "RECORD")
    void P8_a_stream_remembers_exactly_its_last_window_of_deliveries(Result result) {
        for (int row : List.of(0, 1)) {
            inFewSchedules(_ -> {
                List<Object> undone = new ArrayList<>();
                FanOut policy = result.undoingInto(undone).withLimit(1).withWindow(3);
                TaskFunction<Integer, Object, Exception> task = number -> Context.shielded().call(() -> {
                    sleep(2);
                    return result.ofRow.apply(number == 4 ? row : number);
                });
                List<Integer> tasks = List.of(0, 1, 2, 3, 4);

                try (Stream<Object> results = policy.stream(tasks, task)) {
                    assertThat(results.limit(4).count()).isEqualTo(4);
                    sleep(1);
                }
                assertThat(Pipeline.from(tasks).parallel(policy, task).take(4).map(_ -> 0).peek(_ -> sleep(1)).count()).isEqualTo(4);

                assertThat(undone.size()).isEqualTo(row == 0 ? 2 : 0);
            });
        }
    }

    @Test
    void a_call_that_undoes_nothing_or_delivers_nothing_compares_nothing() throws Exception {
        var comparisons = new AtomicInteger();
        record Entity(AtomicInteger comparisons) {
            @Override
            public boolean equals(Object other) {
                return comparisons.incrementAndGet() < 0;
            }

            @Override
            public int hashCode() {
                return comparisons.incrementAndGet() * 0;
            }
        }
        List<Object> undone = new CopyOnWriteArrayList<>();
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        Pipeline<Entity> entities = Pipeline.from(tasks).parallel(undoing(undone), _ -> new Entity(comparisons));

        assertThat(undoing(undone).map(tasks, _ -> new Entity(comparisons)).size()).isEqualTo(100);
        assertThat(entities.toList().size()).isEqualTo(100);
        assertThat(entities.count()).isEqualTo(100);
        assertThatThrownBy(entities.concat(Pipeline.of("x").map(id -> new Entity(new AtomicInteger(Integer.parseInt(id)))))::toList)
                .isInstanceOf(NumberFormatException.class);

        assertThat(undone.size()).isEqualTo(100);
        assertThat(comparisons).hasValue(0);
    }

    @Test
    void the_key_function_sees_the_tenant_of_each_fork() {
        var tenant = new ThreadLocal<String>();
        List<String> undone = new CopyOnWriteArrayList<>();
        FanOut policy = FanOut.limit(2)
                .withPropagator(Propagator.of(tenant))
                .handlingDiscarded(Long.class, id -> List.of(tenant.get(), id), id -> undone.add(tenant.get() + id));

        assertThatThrownBy(() -> policy.scopeRun((Scope<IOException> scope) -> {
            for (String name : List.of("a", "b", "a")) {
                tenant.set(name);
                var _ = scope.fork(() -> 7L);
            }
            scope.join();
            throw new IOException("sold out");
        })).hasMessage("sold out");

        assertThat(undone).containsExactlyInAnyOrder("a7", "b7");
    }

    @Test
    void a_key_function_that_throws_or_returns_an_array_fails_the_call_and_loses_nothing() {
        List<Function<String, Object>> keys = List.of(Integer::valueOf, String::toCharArray);
        for (var key : keys) {
            List<Object> undone = new CopyOnWriteArrayList<>();

            assertThatThrownBy(() -> FanOut.limit(1).toleratingAll().handlingDiscarded(String.class, key, undone::add)
                            .map(List.of("a"), name -> name))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("the key function failed")
                    .hasCauseInstanceOf(IllegalArgumentException.class);

            assertThat(undone).containsExactly("a");
        }
    }

    @Test
    void a_result_with_a_null_key_has_no_key() {
        inFewSchedules(_ -> assertThatThrownBy(() ->
                        Form.RACE.run(FanOut.limit(2).handlingDiscarded(OrderId.class, _ -> null, _ -> {}), _ -> new OrderId(7)))
                .hasMessageContaining(REMEDY));
    }

    @ParameterizedTest
    @EnumSource
    void invokeAny_leaves_an_equal_write_that_arrives_after_it_has_returned(Result result) throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        var loserStarted = new CountDownLatch(1);
        var returned = new CountDownLatch(1);
        ExecutorService executor = result.undoingInto(undone).executor();

        executor.invokeAny(List.<Callable<Object>>of(
                () -> Context.shielded().call(() -> {
                    loserStarted.countDown();
                    returned.await();
                    return result.ofRow.apply(7);
                }),
                () -> {
                    loserStarted.await();
                    return result.ofRow.apply(7);
                }));
        returned.countDown();

        if (result == Result.RECORD) {
            assertThatThrownBy(executor::close).isInstanceOf(IllegalStateException.class).hasMessageContaining(REMEDY);
        }
        executor.close();
        assertThat(undone.size()).isZero();
    }

    @Test
    void invokeAny_fails_and_undoes_everything_if_an_equal_object_has_already_arrived() {
        inFewSchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            FanOut policy = undoing(undone).withLimit(1).withTaskTimeout(ofSeconds(1)).discardingLateResults();
            Callable<Object> late = () -> Context.shielded().call(() -> {
                sleep(2);
                return new OrderId(7);
            });

            assertThatThrownBy(() -> Form.inExecutor(policy, executor -> {
                executor.invokeAny(List.of(late, () -> new OrderId(7)));
                return List.of();
            })).isInstanceOf(IllegalStateException.class).hasMessageContaining(REMEDY);

            assertThat(undone).hasSize(2);
        });
    }
}
