package dev.braid.scope;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskTimeoutException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A part's own policy overrides or adds to the policy of the whole call. */
class PartPolicyTest {

    private static final FanOut PLAIN = FanOut.unlimited();
    private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

    @Test
    void the_task_timeout_of_a_part_replaces_that_of_the_page_for_that_part_only() {
        inManySchedules(_ -> assertThat(PLAIN.withTaskTimeout(ofSeconds(2)).<List<String>, Exception>parts(page -> {
                    page.optional("longer", PLAIN.withTaskTimeout(ofSeconds(4)), after(3));
                    page.optional("shorter", PLAIN.withTaskTimeout(ofSeconds(1)), after(2));
                    page.optional("inherited", PLAIN.withName("recs"), after(3));
                    page.optional("plain", after(3));
                    return page.missing();
                }))
                .containsExactly("shorter", "inherited", "plain"));
    }

    @Test
    void the_retries_of_a_part_and_its_page_do_not_multiply() {
        inManySchedules(_ -> {
            var calls = new AtomicInteger();
            FanOut own = PLAIN.withRetry(Retry.times(2)).withTaskTimeout(ofSeconds(1));

            Outcome<String> outcome = PLAIN.withRetry(Retry.times(5)).parts(page -> page.<String>optional("recs", own, () -> {
                calls.incrementAndGet();
                return after(9).call();
            }).outcome());

            assertThat(calls).hasValue(3);
            assertThat(outcome.attempts()).isEqualTo(3);
            assertThat(((Outcome.Failure<String>) outcome).exception())
                    .isInstanceOf(TaskTimeoutException.class)
                    .hasMessageContaining("(recs)");
        });
    }

    @Test
    void limits_that_both_policies_have_are_charged_once() {
        inManySchedules(simulation -> {
            FanOut pages = PLAIN.withPermits(Permits.of(1)).withRate(Rate.of(1, ofSeconds(60)));

            pages.parts(page -> page.required("recs", pages.withTimeout(ofSeconds(5)), after(1)).get());

            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P9_a_margin_that_both_policies_have_is_subtracted_once() {
        inManySchedules(_ -> {
            FanOut pages = PLAIN.withMargin(ofSeconds(2));

            String recs = Context.current()
                    .withTimeout(ofSeconds(10))
                    .call(() -> pages.parts(page -> page.optional("recs", pages.withRetry(Retry.times(1)), after(7)).or("missing")));

            assertThat(recs).isEqualTo("7");
        });
    }

    @Test
    void P8_a_part_holds_the_permits_of_both_policies() {
        Permits all = Permits.of(2);
        Permits own = Permits.of(2);

        inManySchedules(_ -> assertThat(PLAIN.withPermits(all).<List<Integer>, Exception>parts(
                        page -> page.required("recs", PLAIN.withPermits(own), () -> List.of(all.inUse(), own.inUse())).get()))
                .containsExactly(1, 1));
    }

    @Test
    void a_pool_that_both_policies_have_at_different_costs_is_rejected() {
        Permits pool = Permits.of(2);

        assertThatThrownBy(() -> PLAIN.withPermits(pool).parts(page -> page.optional("recs", PLAIN.withPermits(pool.weighing(2)), () -> 1)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("at different costs");
    }

    @Test
    void P4_pages_whose_dependencies_cross_between_two_pools_do_not_deadlock() {
        inManySchedules(_ -> {
            FanOut database = PLAIN.withPermits(Permits.of(1));
            FanOut http = PLAIN.withPermits(Permits.of(1));

            List<String> pages = PLAIN.map(nCopies(4, "page"), _ -> PLAIN.parts(page -> {
                var user = page.required("user", database, after(1));
                var recs = page.required("recs", http, () -> user.get() + after(1).call());
                return page.required("stock", database, () -> recs.get() + after(1).call()).get();
            }));

            assertThat(pages).containsOnly("111");
        });
    }

    @Test
    void P4_busy_pages_that_hold_a_newer_pool_than_their_parts_never_leave_all_pools_idle() {
        inFewSchedules(simulation -> {
            List<FanOut> services = List.of(PLAIN.withPermits(Permits.of(2)), PLAIN.withPermits(Permits.of(1)));
            FanOut pages = PLAIN.withPermits(Permits.of(2));

            FanOut.limit(8).forEach(nCopies(24, "page"), _ -> pages.parts(page -> {
                var user = page.required("user", services.getLast(), after(1));
                for (int i = 0; i < 4; i++) {
                    page.required("part " + i, services.get(i % 2), i < 2 ? after(1) : () -> user.get() + after(1).call());
                }
                return "page";
            }));

            assertThat(simulation.seconds()).as("no longer than one call after another").isLessThanOrEqualTo(24 * 5);
        });
    }

    @ParameterizedTest
    @CsvSource({"false, false", "true, false", "true, true"})
    void P4_parts_that_wait_while_they_hold_the_permits_of_a_nested_call_do_not_deadlock(boolean sharesPool, boolean isChain) {
        inManySchedules(_ -> {
            Permits service = Permits.of(1);
            Permits database = Permits.of(1);
            FanOut own = PLAIN.withPermits(service);
            FanOut ofUser = sharesPool ? own : PLAIN;

            List<String> pages = PLAIN.withTimeout(ofSeconds(60)).map(List.of(1, 2, 3), _ -> PLAIN.parts(page -> {
                TaskCallable<String, Exception> user = isChain ? () -> page.required("login", own, after(1)).get() : after(1)::call;
                return page.required("recs", own, () -> database.call(() -> page.required("user", ofUser, user).get())).get();
            }));

            assertThat(pages).containsExactly("1", "1", "1");
            assertThat(List.of(service.inUse(), database.inUse())).containsOnly(0);
        });
    }

    @Test
    void P4_a_part_that_waits_both_inside_and_outside_the_permits_of_a_nested_call_does_not_deadlock() {
        inManySchedules(_ -> {
            FanOut own = PLAIN.withPermits(Permits.of(1));
            Permits database = Permits.of(1);

            List<String> pages = PLAIN.withTimeout(ofSeconds(60)).map(List.of(1, 2, 3), i -> PLAIN.parts(page -> {
                var user = page.required("user", after(i));
                return page.required("recs", own, () -> PLAIN.all(() -> database.call(user::get), user::get, String::concat)).get();
            }));

            assertThat(pages).containsExactly("11", "22", "33");
        });
    }

    @Test
    void P8_a_part_gets_its_permit_back_even_if_the_queue_is_full_or_the_waiting_task_loses_a_race() {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            simulation.runConcurrently(() -> {
                sleep(1);
                PLAIN.withPermits(pool).forEach(List.of(1, 2), _ -> sleep(3));
            });

            PLAIN.parts(page -> {
                var user = page.required("user", after(20));
                return page.required("recs", PLAIN.withPermits(pool.withMaxWaiting(1)), () -> {
                    simulation.note(PLAIN.race(user::get, after(2)));
                    return pool.inUse();
                });
            });

            assertThat(simulation.notes()).containsExactly("2 at 4");
        });
    }

    @Test
    void P9_a_required_part_that_misses_its_own_deadline_fails_the_page() {
        inManySchedules(simulation -> {
            assertThatThrownBy(() -> PLAIN.withTimeout(ofSeconds(9)).parts(page -> {
                        page.optional("ads", after(5));
                        return page.required("user", PLAIN.withTimeout(ofSeconds(1)), after(5)).get();
                    }))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageContainingAll("deadline of 1 s", "user");
            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P2_the_checked_exception_of_a_part_is_inferred_and_names_the_part_once() throws InterruptedException {
        try {
            PLAIN.withName("page").parts(page -> page.required("user", PLAIN, PartPolicyTest::refuse).get());
            throw new AssertionError("nothing was thrown");
        } catch (IOException e) {
            assertThat(e.getSuppressed()).singleElement().asString().contains("page: task 0 (user) failed");
        }
    }

    @Test
    void P6_a_part_that_is_cancelled_with_its_page_has_not_failed() {
        inManySchedules(_ -> {
            FanOut own = PLAIN.withRetry(Retry.times(1)).withHedge(ofSeconds(1));

            PLAIN.withTimeout(ofSeconds(4)).parts(page -> {
                var ads = page.optional("ads", own, after(9));
                sleep(2);
                page.cancelOptional();
                var recs = page.optional("recs", own, after(9));
                return assertThat(List.of(ads.outcome(), recs.outcome())).allMatch(Outcome.Cancelled.class::isInstance);
            });
        });
    }

    @ParameterizedTest
    @CsvSource({"true,false", "false,true", "true,true"})
    void results_that_the_page_does_not_deliver_are_closed_once(boolean pageCloses, boolean partCloses) {
        inManySchedules(simulation -> {
            FanOut own = partCloses ? PLAIN.closingDiscarded() : PLAIN;

            assertThatThrownBy(() -> (pageCloses ? PLAIN.closingDiscarded() : PLAIN).parts(page -> {
                        page.<AutoCloseable>optional("unread", own, () -> () -> simulation.note("unread"));
                        page.<AutoCloseable>optional("late", own, () -> {
                            simulation.sleepUninterruptibly(2);
                            Thread.currentThread().interrupt();
                            return () -> simulation.note("late");
                        });
                        page.<AutoCloseable>optional("read", own, () -> () -> simulation.note("read")).outcome();
                        sleep(1);
                        return refuse();
                    }))
                    .isInstanceOf(IOException.class);

            assertThat(simulation.notes()).containsExactly("late at 2", "unread at 2");
        });
    }

    @Test
    void P6_a_result_that_is_completed_in_a_shield_survives_the_deadline_of_the_page() {
        inManySchedules(_ -> assertThat(PLAIN.withTimeout(ofSeconds(1)).<String, Exception>parts(
                        page -> page.<String>optional("pay", PLAIN, () -> Context.shielded().call(after(2))).or("lost")))
                .isEqualTo("2"));
    }

    @Test
    void P5_a_part_with_a_policy_is_not_interrupted_if_its_page_forbids_that() {
        inManySchedules(simulation -> assertThat(PLAIN.withoutInterrupts().<Boolean, Exception>parts(page -> {
                    var write = page.optional("write", PLAIN.withName("files"), () -> {
                        page.cancelOptional();
                        return simulation.cleanUp();
                    });
                    return write.or(false);
                }))
                .isTrue());
    }

    @Test
    void P11_the_policy_of_a_part_propagates_the_values_of_the_block() throws InterruptedException {
        String tenant = ScopedValue.where(TENANT, "acme")
                .call(() -> PLAIN.parts(page -> page.required("user", PLAIN.withScopedValues(TENANT), TENANT::get).get()));

        assertThat(tenant).isEqualTo("acme");
    }

    @Test
    void P9_the_deadline_message_of_a_page_shows_where_a_part_is_blocked() {
        for (FanOut own : List.of(PLAIN, PLAIN.withHedge(ofSeconds(1)))) {
            inManySchedules(_ -> assertThatThrownBy(() -> PLAIN.withTimeout(ofSeconds(5)).parts(page -> page.required("a", own, after(9))))
                    .hasMessageContaining("(a, 5 s, in dev.braid.Context.sleep, called by " + PartPolicyTest.class.getName()));
        }
    }

    @Test
    void P9_the_deadline_message_of_a_page_shows_that_a_part_is_waiting_for_its_rate_limit() {
        inManySchedules(_ -> {
            Rate paused = Rate.of(1, ofSeconds(1));
            paused.pause(ofSeconds(60));

            assertThatThrownBy(() -> PLAIN.withTimeout(ofSeconds(5)).parts(page -> page.required("a", PLAIN.withRate(paused), after(1))))
                    .hasMessageContainingAll("(a, 5 s, waiting for", "rate");
        });
    }

    private static String refuse() throws IOException {
        throw new IOException("refused");
    }

    static TaskCallable<String, RuntimeException> after(int seconds) {
        return () -> {
            Context.sleep(ofSeconds(seconds).plusMillis(1));
            return "" + seconds;
        };
    }
}
