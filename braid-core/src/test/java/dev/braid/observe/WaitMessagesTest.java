package dev.braid.observe;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.RunInfo;
import dev.braid.TaskRunnable;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that deadline messages, {@code running()} and observers report what a task is waiting for. */
class WaitMessagesTest {

    private static final FanOut CALLS = FanOut.unlimited().withName("waiting-call").withTimeout(ofSeconds(2));
    private static final String FOR_PERMITS = "waiting for database permits (2 in use, 1 waiting)";

    private final Permits pool = Permits.of(2).withName("database");

    static List<FanOut> policies() {
        return List.of(CALLS, CALLS.withHedge(ofMillis(1)), CALLS.withRetry(Retry.times(1)).withTaskTimeout(ofMillis(1)));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P9_a_task_waiting_for_permits_is_reported_with_the_pool_name(FanOut policy) {
        inManySchedules(simulation -> {
            List<String> observed = new ArrayList<>();
            occupyPool(simulation);

            assertReported(simulation, FOR_PERMITS, () -> policy.withPermits(pool).withObserver(recording(observed)).run(() -> {}));
            assertThat(observed).containsExactly(FOR_PERMITS);
            Simulation.awaitOthers();
        });
    }

    @Test
    void P9_a_task_that_acquires_permits_explicitly_is_reported_with_the_pool_name() {
        inManySchedules(simulation -> {
            occupyPool(simulation);

            assertReported(simulation, FOR_PERMITS, () -> CALLS.run(() -> pool.run(() -> {})));
            Simulation.awaitOthers();
        });
    }

    @Test
    void P9_a_task_waiting_for_a_token_is_reported_with_the_blocking_rate_limit() {
        inManySchedules(simulation -> {
            Rate slow = Rate.of(1, ofSeconds(30));
            FanOut policy = CALLS.withRate(Rate.of(100, ofSeconds(1)), slow);
            policy.run(() -> {});

            assertReported(simulation, "waiting for rate 1 per 30 s (1 waiting)", () -> policy.run(() -> {}));
            slow.pause(ofSeconds(10));
            assertReported(simulation, "waiting for rate 1 per 30 s (paused, 1 waiting)", () -> policy.run(() -> {}));
        });
    }

    @Test
    void a_task_in_backoff_is_reported_as_waiting_to_retry_until_its_next_attempt_starts() {
        inManySchedules(simulation -> {
            simulation.noteAt(1, () -> task().waitingFor());
            Retry retry = Retry.times(1).onResult(_ -> true).returningLastResult().backoff(ofMillis(1_500));

            CALLS.withRetry(retry).run(() -> assertThat(task().waitingFor()).isEmpty());

            assertThat(simulation.notes()).containsExactly("Optional[waiting to retry] at 1");
        });
    }

    @Test
    void P9_a_task_that_has_received_its_permits_is_no_longer_waiting() {
        inManySchedules(_ -> assertThatThrownBy(() -> CALLS.withPermits(pool).forEach(nCopies(3, ofMillis(1_500)), Context::sleep))
                .hasMessageContaining("Context.sleep")
                .hasMessageNotContaining("waiting for"));
    }

    private void occupyPool(Simulation simulation) throws InterruptedException {
        simulation.runConcurrently(() -> pool.weighing(2).run(() -> sleep(10)));
        sleep(1);
    }

    private static void assertReported(Simulation simulation, String reason, TaskRunnable<?> call) {
        List<RunInfo.TaskInfo> seen = new ArrayList<>();
        simulation.noteAt((int) simulation.seconds() + 1, () -> seen.add(task()));

        assertThatThrownBy(call::run).isInstanceOf(DeadlineExceededException.class).hasMessageEndingWith("(2 s, " + reason + ")");
        assertThat(seen.getFirst().waitingFor()).contains(reason);
        assertThat(seen.getFirst().toString()).startsWith("waiting-call/0, 1 s, " + reason);
    }

    private static RunInfo.TaskInfo task() {
        return FanOut.running().stream().filter(run -> run.name().equals("waiting-call")).findFirst().orElseThrow().tasks().getFirst();
    }

    private static Observer recording(List<String> reasons) {
        class Recorder implements Observer, Observer.OfTask {
            @Override
            public OfRun observe(Run run) {
                return new OfRun() {
                    @Override
                    public OfTask taskStarted(Task task) {
                        return Recorder.this;
                    }
                };
            }

            @Override
            public void queued(String reason) {
                reasons.add(reason);
            }
        }
        return new Recorder();
    }
}
