package dev.braid.scope;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Parts;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code cancelOptional()}, which a {@code parts} block calls when it no longer needs its optional parts. */
class PartsEarlyExitTest {

    private static final FanOut PAGE = FanOut.unlimited().withName("page").withTimeout(ofSeconds(60));

    private static String after(int seconds, String value) throws InterruptedException {
        Simulation.sleep(seconds);
        return value;
    }

    /** Blocks until interrupted. */
    private static String hang() throws InterruptedException {
        new CountDownLatch(1).await();
        throw new AssertionError("await() returned on a latch that is never released");
    }

    static Stream<FanOut> policies() {
        return Stream.of(
                PAGE,
                PAGE.withRetry(Retry.times(5)),
                PAGE.withRetry(Retry.times(50).backoff(Duration.ofMillis(1), 1)).withTaskTimeout(ofSeconds(3)),
                PAGE.withHedge(ofSeconds(1)),
                PAGE.withPermits(Permits.of(2)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P1_after_cancelOptional_the_call_returns_without_waiting_for_the_deadline(FanOut policy) {
        Simulation.inManySchedules(simulation -> {
            String result = policy.parts(page -> {
                var product = page.required("product", () -> after(1, "sold out"));
                page.optional("reviews", PartsEarlyExitTest::hang);
                Simulation.sleep(7);
                page.cancelOptional();
                return product.get();
            });

            assertThat(result).isEqualTo("sold out");
            assertThat(simulation.seconds()).isEqualTo(7);
        });
    }

    @Test
    void without_cancelOptional_the_call_waits_even_for_parts_that_are_never_read() {
        Simulation.inManySchedules(simulation -> {
            PAGE.parts(page -> page.optional("audit", () -> after(9, "written")));

            assertThat(simulation.seconds()).isEqualTo(9);
        });
    }

    @Test
    void P6_cancelOptional_affects_only_unfinished_optional_parts() {
        Simulation.inManySchedules(_ -> PAGE.parts(page -> {
            var price = page.required("price", () -> after(5, "4 €"));
            var seller = page.optional("seller", () -> "Ada");
            var reviews = page.optional("reviews", PartsEarlyExitTest::hang);
            Simulation.sleep(1);

            page.cancelOptional();

            assertThat(List.of(price.get(), seller.or("?"), reviews.or("?"))).containsExactly("4 €", "Ada", "?");
            assertThat(page.missing()).containsExactly("reviews");
            assertThat(reviews.outcome()).isInstanceOfSatisfying(Outcome.Cancelled.class, cancelled ->
                    assertThat(cancelled.cause()).hasMessage("page: the optional parts are no longer needed"));
            return "answer";
        }));
    }

    @Test
    void P3_an_optional_part_that_is_cancelled_while_waiting_for_a_slot_never_starts() {
        Simulation.inManySchedules(simulation -> {
            PAGE.withLimit(1).parts(page -> {
                page.required("price", () -> after(5, "4 €"));
                page.optional("reviews", () -> {
                    simulation.note("started");
                    return "good";
                });
                page.cancelOptional();
                return "answer";
            });

            assertThat(simulation.notes()).isEmpty();
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unread_results_are_discarded_only_if_cancelOptional_was_called(boolean leavesEarly) {
        Simulation.inManySchedules(_ -> {
            List<String> discarded = new CopyOnWriteArrayList<>();

            PAGE.handlingDiscarded(String.class, discarded::add).parts(page -> {
                var session = page.required("session", () -> "asked for by a part");
                var product = page.required("product", () -> session.get().isEmpty() ? "" : "asked for by the block");
                page.required("price", () -> "unasked price");
                page.optional("seller", () -> "unasked seller");
                Simulation.sleep(1);
                if (leavesEarly) {
                    page.cancelOptional();
                }
                return product.get();
            });

            assertThat(discarded).containsExactlyInAnyOrderElementsOf(leavesEarly ? List.of("unasked price", "unasked seller") : List.of());
        });
    }

    @Test
    void cancelOptional_is_rejected_after_the_call_has_finished() throws Exception {
        Parts escaped = PAGE.parts(page -> page);

        assertThatThrownBy(escaped::cancelOptional).isInstanceOf(IllegalStateException.class).hasMessageContaining("has finished");
    }

    @Test
    void the_context_of_a_finished_optional_part_lasts_as_long_as_the_call() {
        Simulation.inManySchedules(_ -> {
            List<Throwable> causes = new CopyOnWriteArrayList<>();
            var failure = new IllegalStateException("no price");

            assertThatThrownBy(() -> PAGE.parts(page -> {
                page.optional("booking", () -> Context.current().onCancel(causes::add)).outcome();
                page.cancelOptional();
                return page.<String, RuntimeException>required("price", () -> {
                    throw failure;
                }).get();
            })).isSameAs(failure);

            assertThat(causes).containsExactly(failure);
            assertThat(PAGE.parts(page -> page.optional("context", Context::current).outcome()).getOrThrow().isEnded()).isTrue();
        });
    }
}
