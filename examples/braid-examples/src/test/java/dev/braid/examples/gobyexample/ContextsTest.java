package dev.braid.examples.gobyexample;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Fork;
import dev.braid.test.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ContextsTest {

    private final Exception cause = new IllegalStateException("a call");

    @Test
    void the_work_finishes_if_the_context_is_not_cancelled() throws InterruptedException {
        assertThat(Contexts.bySelect(ofMillis(1), Context.current())).isEqualTo("served");
        assertThat(Contexts.byFanOut(List.of("a", "b"), dish -> "hot " + dish, Context.current()))
                .isEqualTo("served: [hot a, hot b]");
    }

    @Test
    void cancelling_the_context_unblocks_the_select_and_reports_the_cause() throws Exception {
        CancellableContext guest = Context.current().withCancel();
        BackgroundCall<String> waiter = BackgroundCall.start(() -> Contexts.bySelect(ofDays(1), guest)).awaitWaiting();
        guest.cancel(cause);

        assertThat(waiter.join()).isEqualTo("left: " + cause);
    }

    @Test
    void the_select_returns_immediately_if_the_context_is_already_cancelled() throws Exception {
        CancellableContext guest = Context.current().withCancel();
        guest.cancel(cause);

        assertThat(BackgroundCall.start(() -> Contexts.bySelect(ofDays(1), guest)).join()).isEqualTo("left: " + cause);
    }

    @Test
    void cancelling_the_context_stops_all_tasks() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            CancellableContext guest = Context.current().withCancel();
            List<String> stopped = new ArrayList<>();

            String result = FanOut.unlimited().scope(scope -> {
                Fork<String> dinner = scope.fork(
                        () -> Contexts.byFanOut(List.of("soup", "pie"), dish -> simmer(dish, stopped), guest));
                Context.sleep(ofHours(1));
                guest.cancel(cause);
                scope.join();
                return dinner.get();
            });

            assertThat(result).isEqualTo("left: " + cause);
            assertThat(stopped).containsExactlyInAnyOrder("soup", "pie");
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(1));
        });
    }

    @Test
    void all_tasks_stop_when_the_context_times_out() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            List<String> stopped = new ArrayList<>();
            Context guest = Context.current().withTimeout(ofHours(2));

            assertThat(Contexts.byFanOut(List.of("soup", "pie"), dish -> simmer(dish, stopped), guest))
                    .isEqualTo("out of patience");
            assertThat(stopped).containsExactlyInAnyOrder("soup", "pie");
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(2));
        });
    }

    private static String simmer(String dish, List<String> stopped) throws InterruptedException {
        try {
            Context.sleep(ofDays(1));
            return dish;
        } finally {
            stopped.add(dish);
        }
    }
}
