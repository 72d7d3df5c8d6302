package dev.braid.scope;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskFunction;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** While a part is waiting for another part, the waiting part lends its permits to the awaited part. */
class PartsLendingTest {

    private static final FanOut PAGES = FanOut.unlimited().withRetry(Retry.times(2).backoff(ofSeconds(1)).on(IOException.class));

    private final Permits pool = Permits.of(1);

    /** The number of queries in progress. It needs no synchronization, because a simulation runs only one thread at a time. */
    private int queries;

    @AfterEach
    void all_permits_have_been_released() {
        assertThat(pool.inUse()).isZero();
        assertThat(pool.waiting()).isZero();
    }

    static IntStream seeds() {
        return IntStream.range(0, 200);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void P4_random_dependencies_neither_deadlock_nor_exceed_the_number_of_permits(int seed) {
        var random = new Random(seed);
        pool.resize(1 + random.nextInt(3));
        FanOut pooled = random.nextBoolean() ? PAGES.withPermits(pool) : PAGES.withPermits(pool, Permits.of(1 + random.nextInt(3)));
        FanOut pages = random.nextBoolean() ? pooled : pooled.withHedge(ofMillis(700));

        withSchedule(seed, _ -> FanOut.unlimited().forEach(nCopies(4, "page"), _ -> pages.parts(page -> {
            List<Parts.Required<String>> parts = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                var needed = parts.stream().filter(_ -> random.nextBoolean()).toList();
                var query = failing(random.nextInt(3), 1);
                parts.add(page.required("part " + i, () -> {
                    for (var part : needed) {
                        part.get();
                    }
                    return query.call();
                }));
            }
            return parts.getLast().get();
        })));
    }

    @Test
    void the_permit_is_lent_to_the_awaited_part_even_if_the_wait_queue_is_full() {
        inManySchedules(simulation -> {
            simulation.runConcurrently(() -> {
                Context.sleep(ofMillis(500));
                pool.run(() -> simulation.note("outsider"));
            });

            String result = dependent(PAGES.withPermits(pool.withMaxWaiting(1)), Parts.Required::get);

            sleep(1);
            assertThat(result).isEqualTo("row");
            assertThat(simulation.notes()).containsExactly("outsider at 4");
        });
    }

    @Test
    void a_lender_can_time_out_while_the_borrower_keeps_the_permit() {
        inManySchedules(simulation -> {
            simulation.runConcurrently(() -> {
                sleep(2);
                pool.run(() -> query(1));
            });

            String result = PAGES.withPermits(pool).parts(page -> {
                var user = page.required("user", failing(1, 3));
                Context.sleep(ofMillis(1));
                return page.<String>optional("orders", FanOut.unlimited().withTimeout(ofMillis(3_500)), user::get).or("missing");
            });

            assertThat(result).isEqualTo("missing");
            Simulation.awaitOthers();
        });
    }

    @Test
    void a_lender_that_stops_waiting_resumes_only_after_it_regains_its_permit() {
        inManySchedules(simulation -> {
            String result = dependent(PAGES.withPermits(pool), user -> {
                assertThatThrownBy(() -> Context.current().withTimeout(ofSeconds(2)).run(user::get))
                        .isInstanceOf(DeadlineExceededException.class);
                return query(1);
            });

            assertThat(result).isEqualTo("row");
            assertThat(simulation.seconds()).isEqualTo(5);
        });
    }

    @Test
    void P4_a_task_inside_a_part_lends_the_permit_of_that_part() {
        inManySchedules(_ -> assertThat(dependent(PAGES.withPermits(pool), user -> FanOut.limit(1).call(user::get))).isEqualTo("row"));
    }

    @ParameterizedTest
    @ValueSource(ints = {500, 1_000, 2_000})
    void P9_the_deadline_is_enforced_at_every_stage_of_lending_a_permit(int millis) {
        FanOut pages = PAGES.withPermits(pool).withRetry(Retry.times(1).backoff(ofMillis(499))).withTimeout(ofMillis(millis));

        inManySchedules(simulation -> {
            assertThatThrownBy(() -> dependent(pages, Parts.Required::get)).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.nanos()).isEqualTo(ofMillis(millis).toNanos());
        });
    }

    /**
     * Runs two parts. The first attempt of "user" fails immediately, and its retry takes 3 s. During the backoff, "orders" acquires the
     * only permit.
     */
    private String dependent(FanOut pages, TaskFunction<Parts.Required<String>, String, Exception> orders) throws Exception {
        return pages.parts(page -> {
            var user = page.required("user", failing(1, 3));
            Context.sleep(ofMillis(1));
            return page.<String>optional("orders", () -> orders.apply(user)).or("missing");
        });
    }

    private TaskCallable<String, IOException> failing(int times, int seconds) {
        var attempts = new AtomicInteger();
        return () -> {
            if (attempts.incrementAndGet() <= times) {
                throw new IOException("reset");
            }
            return query(seconds);
        };
    }

    private String query(int seconds) throws InterruptedException {
        queries++;
        try {
            assertThat(queries).isLessThanOrEqualTo(pool.total());
            sleep(seconds);
            return "row";
        } finally {
            queries--;
        }
    }
}
