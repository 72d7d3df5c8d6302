package dev.braid.limits;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static dev.braid.support.Simulation.withSchedule;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.QueueFullException;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A full queue rejects new requests in favor of requests that have already used the pool. */
class StartedRequestPriorityTest {

    private static final FanOut REQUESTS = FanOut.unlimited().withTimeout(ofSeconds(100));

    enum Newcomer { BOUNDED, UNBOUNDED_VIEW, NO_DEADLINE, EXECUTOR }

    @ParameterizedTest
    @EnumSource
    void a_started_request_displaces_only_new_requests_that_have_a_queue_bound_and_a_deadline(Newcomer newcomer) {
        inManySchedules(simulation -> {
            Permits pool = Permits.of(1);
            Permits bounded = pool.withMaxWaiting(1);
            startAt(simulation, 0, "first", () -> pool.run(() -> sleep(3)));
            startAt(simulation, 1, "half done", () -> REQUESTS.run(() -> {
                bounded.run(() -> {});
                sleep(3);
                bounded.run(() -> {});
            }));
            startAt(simulation, 2, "excess", () -> REQUESTS.run(() -> bounded.run(() -> {})));
            startAt(simulation, 4, "second", () -> pool.run(() -> sleep(4)));
            startAt(simulation, 5, "new", () -> {
                switch (newcomer) {
                    case BOUNDED -> REQUESTS.run(() -> bounded.run(() -> {}));
                    case UNBOUNDED_VIEW -> REQUESTS.run(() -> pool.run(() -> {}));
                    case NO_DEADLINE -> bounded.run(() -> {});
                    case EXECUTOR -> {
                        try (var executor = REQUESTS.withPermits(bounded).executor()) {
                            executor.execute(() -> {});
                            sleep(5); // otherwise close() would wait for the command in real time
                        }
                    }
                }
            });
            simulation.noteAt(7, () -> pool.waiting() + " waiting");
            Simulation.awaitOthers();

            String rejected = newcomer == Newcomer.BOUNDED ? "new" : "half done";
            assertThat(simulation.notes()).containsExactly("excess rejected at 2", rejected + " rejected at 6", "1 waiting at 7");
            assertThat(pool.rejected()).isEqualTo(2);
        });
    }

    @Test
    void a_queue_bound_preserves_the_goodput_of_requests_with_several_queries() {
        Permits pool = Permits.of(5).withMaxWaiting(25);

        withSchedule(0, simulation -> {
            Traffic traffic = Traffic.send(simulation, 30, 30, () -> REQUESTS.run(() -> {
                for (int query = 0; query < 5; query++) {
                    pool.run(() -> Context.sleep(ofMillis(100)));
                    Context.sleep(ofMillis(60));
                    assertThat(pool.waiting()).isLessThanOrEqualTo(25);
                }
            }));

            assertThat(traffic.servedPerSecond()).isGreaterThan(9);
        });
    }

    private static void startAt(Simulation simulation, int second, String name, TaskRunnable<Exception> request) {
        simulation.runConcurrently(() -> {
            sleep(second);
            try {
                request.run();
            } catch (QueueFullException _) {
                simulation.note(name + " rejected");
            }
        });
    }
}
