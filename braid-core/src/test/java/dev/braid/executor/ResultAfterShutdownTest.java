package dev.braid.executor;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Retry;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** If a task responds to {@code shutdownNow()} by returning a checkpoint, the task counts as a success under every policy. */
class ResultAfterShutdownTest {

    static Stream<FanOut> policies() {
        FanOut plain = FanOut.limit(1);
        return Stream.of(
                plain,
                plain.withObserver(new Observer() {}),
                plain.withRetry(Retry.times(2)),
                plain.withTimeout(ofHours(1)),
                plain.withTaskTimeout(ofHours(1)),
                plain.withPermits(Permits.of(1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P6_the_future_delivers_the_result_of_a_task_that_returns_normally_after_shutdownNow(FanOut policy) {
        inManySchedules(simulation -> {
            try (ExecutorService executor = policy.executor()) {
                Future<String> worker = executor.submit(() -> {
                    simulation.sleepUninterruptibly(2);
                    return "checkpoint";
                });
                sleep(1);

                executor.shutdownNow();

                assertThat(worker.get()).isEqualTo("checkpoint");
            }
        });
    }
}
