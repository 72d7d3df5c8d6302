package dev.braid.forms;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two tasks may write the same row and return equal IDs. If the call returns one of the IDs, it must not discard the other, because the
 * discard action would undo the write.
 */
class EqualIdsTest {

    private record Connection(String host) {}

    /** A call in which two tasks or attempts finish the same write, and one of their results is returned. */
    enum Call {
        HEDGE,
        RACE,
        FIRST_SUCCESS,
        FIRST_SUCCESS_OF_A_MAP,
        QUORUM,
        HEDGED_STAGE,
        DISTINCT,
        DISTINCT_BY_KEY,
        DISTINCT_WITHIN,
        DISTINCT_OUTCOMES,
        DISTINCT_BATCHES,
        DISTINCT_OF_TWO_STAGES,
        DISTINCT_IN_A_GROUP,
        DISTINCT_THAT_STOPS_EARLY,
        DISTINCT_OF_INNER_STAGES_THAT_STOPS_EARLY,
        DISTINCT_IN_A_GROUP_THAT_STOPS_EARLY,
        DISTINCT_IN_A_BRANCH_THAT_STOPS_EARLY;

        Object run(FanOut policy, Supplier<Object> result) throws Exception {
            Callable<Object> write = () -> {
                Context.shielded().run(() -> sleep(2));
                return result.get();
            };
            Pipeline<Object> once = Pipeline.of(1).parallel(policy, _ -> write.call());
            Pipeline<Object> twice = Pipeline.of(1, 2).parallel(policy, _ -> write.call());
            List<?> kept = switch (this) {
                case HEDGE -> policy.withHedge(ofSeconds(1)).map(List.of(1), _ -> write.call());
                case RACE -> List.of(policy.<Object, Exception, Exception>race(write::call, write::call));
                case FIRST_SUCCESS -> List.of(policy.<Integer, Object, Exception>firstSuccess(List.of(1, 2), _ -> write.call()));
                case FIRST_SUCCESS_OF_A_MAP -> List.of(policy.firstSuccess(Map.of("a", 1, "b", 2), _ -> write.call()).getValue());
                case QUORUM -> policy.quorum(1, List.of(1, 2), _ -> write.call());
                case HEDGED_STAGE -> Pipeline.of(1).parallel(policy.withHedge(ofSeconds(1)), _ -> write.call()).toList();
                case DISTINCT -> received(twice.distinct());
                case DISTINCT_BY_KEY -> received(twice.distinct(Object::toString));
                case DISTINCT_WITHIN -> received(twice.distinctWithin(1));
                case DISTINCT_OUTCOMES -> received(twice.outcomes().distinct().map(Outcome::getOrThrow));
                case DISTINCT_BATCHES -> received(twice.batch(1).distinct().map(List::getFirst));
                case DISTINCT_OF_TWO_STAGES -> received(once.merge(once).distinct());
                case DISTINCT_IN_A_GROUP -> received(twice.groupBy(_ -> 0, 1, (_, group) -> group.distinct()));
                case DISTINCT_THAT_STOPS_EARLY -> received(twice.distinct().take(1));
                case DISTINCT_OF_INNER_STAGES_THAT_STOPS_EARLY ->
                        received(Pipeline.of(1).flatMap(_ -> once.merge(once)).distinct().take(1));
                case DISTINCT_IN_A_GROUP_THAT_STOPS_EARLY -> received(twice.groupBy(_ -> 0, 1, (_, group) -> group.distinct().take(1)));
                case DISTINCT_IN_A_BRANCH_THAT_STOPS_EARLY -> received(twice.balance(1, branch -> branch.distinct().take(1)));
            };
            assertThat(kept).hasSize(1);
            return kept.getFirst();
        }

        private static List<Object> received(Pipeline<?> pipeline) throws InterruptedException {
            List<Object> all = new ArrayList<>();
            pipeline.forEach(all::add);
            return all;
        }
    }

    static Stream<Arguments> callsAndIds() {
        Map<String, Supplier<Object>> ids = Map.of(
                "a small number", () -> 7L,
                "a large number", () -> 7000L,
                "a BigInteger", () -> new BigInteger("7000"),
                "a string", () -> "A.JPG".toLowerCase(Locale.ROOT),
                "a path", () -> Path.of("cache", "logo.png"),
                "a UUID", () -> new UUID(1, 2));
        return Stream.of(Call.values()).flatMap(call ->
                ids.keySet().stream().sorted().map(name -> Arguments.argumentSet(call + ", " + name, call, ids.get(name))));
    }

    @ParameterizedTest
    @MethodSource("callsAndIds")
    void an_ID_that_equals_a_kept_ID_is_not_discarded(Call call, Supplier<Object> id) {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            Object kept = call.run(undoing(undone), id);

            assertThat(kept).isEqualTo(id.get());
            assertThat(undone).isEmpty();
        });
    }

    @ParameterizedTest
    @EnumSource(Call.class)
    void an_object_that_is_not_an_ID_is_discarded_even_if_it_equals_a_kept_result(Call call) {
        inManySchedules(_ -> {
            List<Object> opened = new ArrayList<>();
            List<Object> closed = new ArrayList<>();

            Object kept = call.run(FanOut.limit(4).closingDiscarded(Object.class, closed::add), () -> {
                opened.add(new Connection("db"));
                return opened.getLast();
            });

            assertThat(opened).hasSizeGreaterThan(1);
            assertThat(closed).hasSize(opened.size() - 1).noneMatch(each -> each == kept);
        });
    }

    @Test
    void distinct_does_not_discard_a_kept_object_when_a_later_task_returns_the_same_instance() {
        inManySchedules(_ -> {
            List<Object> closed = new ArrayList<>();
            var shared = new Connection("db");

            Pipeline.of(1, 2, 3)
                    .parallel(undoing(closed), seconds -> {
                        sleep(seconds);
                        return shared;
                    })
                    .distinct()
                    .forEach(_ -> {});

            assertThat(closed).isEmpty();
        });
    }

    @Test
    void distinct_does_not_discard_a_result_that_equals_a_kept_source_element() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            List<Long> ids = Pipeline.of(7000L).concat(Pipeline.of(1).parallel(undoing(undone), _ -> 7000L)).distinct().toList();

            assertThat(ids).containsExactly(7000L);
            assertThat(undone).isEmpty();
        });
    }

    @Test
    void an_ID_kept_by_distinct_is_discarded_once_if_the_pipeline_fails() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            assertThatThrownBy(() -> Pipeline.of(7L, 7L, 7000L, 7000L, -1L)
                            .parallel(undoing(undone).withLimit(1), EqualIdsTest::upsert)
                            .distinct()
                            .toList())
                    .hasCauseInstanceOf(IOException.class);

            assertThat(undone).containsExactly(7L, 7000L);
        });
    }

    @Test
    void distinctWithin_protects_an_ID_from_being_discarded_only_while_the_key_is_remembered() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            Pipeline.of(7000L, 7001L, 7002L, 7000L)
                    .parallel(FanOut.limit(1).closingDiscarded(Long.class, undone::add), id -> {
                        Context.sleep(ofMillis(id - 6999));
                        return upsert(id);
                    })
                    .distinctWithin(1)
                    .take(3)
                    .forEach(_ -> sleep(1));

            assertThat(undone).containsExactly(7000L);
        });
    }

    /** With a task timeout, each task gets its own nested run. That run, not the executor, discards a cancelled task's result. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void invokeAny_does_not_discard_the_returned_ID_when_a_loser_finishes_later(boolean withTimeout) throws Exception {
        List<Object> undone = new CopyOnWriteArrayList<>();
        FanOut policy = withTimeout ? undoing(undone).withTaskTimeout(Duration.ofDays(1)) : undoing(undone);

        assertThat(invokeAnyWithLateLoser(policy, 7000L, 7000L)).isEqualTo(7000L);
        assertThat(invokeAnyWithLateLoser(policy, 7001L, 7002L)).isEqualTo(7001L);

        assertThat(undone).containsExactly(7002L);
    }

    @Test
    void invokeAny_discards_a_pooled_object_if_a_loser_borrows_it_after_the_winner_has_finished() throws Exception {
        List<Object> released = new CopyOnWriteArrayList<>();
        var pooled = new Connection("db");
        FanOut policy = FanOut.limit(4).closingDiscarded(Object.class, released::add);

        assertThat(invokeAnyWithLateLoser(policy, pooled, pooled)).isSameAs(pooled);

        assertThat(released).containsExactly(pooled);
    }

    private static Object invokeAnyWithLateLoser(FanOut policy, Object ofWinner, Object ofLoser) throws Exception {
        var loserStarted = new CountDownLatch(1);
        var returned = new CountDownLatch(1);
        Callable<Object> loser = () -> Context.shielded().call(() -> {
            loserStarted.countDown();
            returned.await();
            return ofLoser;
        });
        Callable<Object> winner = () -> {
            loserStarted.await();
            return ofWinner;
        };
        try (ExecutorService executor = policy.executor()) {
            Object result = executor.invokeAny(List.of(loser, winner));
            returned.countDown();
            return result;
        }
    }

    @Test
    void the_ID_from_the_loser_of_a_race_is_discarded_if_it_differs_from_the_winning_ID() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();
            long[] last = {7000};

            Object kept = Call.RACE.run(undoing(undone), () -> ++last[0]);

            assertThat(undone).containsExactly(kept.equals(7001L) ? 7002L : 7001L);
        });
    }

    private static Long upsert(long id) throws IOException {
        if (id < 0) {
            throw new IOException("HTTP 500");
        }
        return id;
    }

    private static FanOut undoing(List<Object> undone) {
        return FanOut.limit(4).handlingDiscarded(Object.class, undone::add);
    }

    /**
     * The duplicate ID is dropped when its group stops. At that point, the first ID is still in the buffer upstream of {@code distinct}.
     */
    @Test
    void an_ID_is_not_discarded_while_an_equal_ID_is_buffered_upstream_of_distinct() {
        inManySchedules(_ -> {
            List<Object> undone = new ArrayList<>();

            List<String> kept = Pipeline.of("ann", "bob", "bob", "cy")
                    .groupBy(_ -> "eu", 1, (_, group) -> group.parallel(undoing(undone), name -> "customer " + name)
                            .peek(_ -> sleep(1))
                            .take(2))
                    .distinct()
                    .peek(_ -> sleep(10))
                    .toList();

            assertThat(kept).containsExactly("customer ann", "customer bob");
            assertThat(undone).containsExactly("customer cy");
        });
    }

    @Test
    void distinct_by_key_remembers_only_the_keys_of_writes_beyond_the_window() throws InterruptedException {
        List<Object> undone = new ArrayList<>();
        List<WeakReference<Connection>> seen = new ArrayList<>();
        FanOut policy = FanOut.limit(1).handlingDiscarded(Connection.class, Connection::host, undone::add);
        var lastReturned = new CountDownLatch(1);

        Pipeline.of("a", "b", "c", "d", "e", "f", "a")
                .parallel(policy, host -> {
                    if (host.equals("a") && !seen.isEmpty()) {
                        lastReturned.countDown();
                    }
                    return new Connection(host);
                })
                .distinct(Connection::host)
                .take(6)
                .forEach(connection -> {
                    seen.add(new WeakReference<>(connection));
                    if (seen.size() == 6) {
                        lastReturned.await();
                        System.gc();
                        assertThat(seen.get(1).get()).isNull();
                    }
                });

        assertThat(undone).isEmpty();
    }

    @Test
    void equal_IDs_from_different_tables_are_both_discarded_even_with_a_distinct_stage_downstream() {
        inManySchedules(_ -> {
            List<Object> orders = new ArrayList<>();
            List<Object> invoices = new ArrayList<>();
            Pipeline<Long> ids = Pipeline.range(1000, 1002);

            ids.parallel(undoing(orders), id -> id)
                    .zip(ids.parallel(undoing(invoices), id -> id), (order, invoice) -> order + "/" + invoice)
                    .distinct()
                    .peek(_ -> sleep(1))
                    .first();

            assertThat(orders).containsExactly(1001L);
            assertThat(invoices).containsExactly(1001L);
        });
    }
}
