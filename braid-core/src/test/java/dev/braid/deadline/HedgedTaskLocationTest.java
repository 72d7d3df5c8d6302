package dev.braid.deadline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A hedged task's own thread only waits for its attempts, so the deadline message shows where an attempt is blocked instead. */
class HedgedTaskLocationTest {

    private static final FanOut HEDGED = FanOut.limit(2).withHedge(ofSeconds(1));
    private static final FanOut TIMED = HEDGED.withTimeout(ofSeconds(5));
    private static final String LOCATION = "5 s, in dev.braid.Context.sleep, called by " + HedgedTaskLocationTest.class.getName();

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    static Stream<Named<TaskRunnable<Exception>>> calls() {
        return Stream.of(
                Named.of("forEach", () -> TIMED.forEach(List.of(1), _ -> primary(60))),
                Named.of("without interrupts", () -> TIMED.withoutInterrupts().run(() -> primary(60))),
                Named.of("in a context", () -> Context.current().withTimeout(ofSeconds(5)).run(() -> HEDGED.run(() -> primary(60)))),
                Named.of("a stage", () -> Pipeline.of(1).under(p -> p.withTimeout(ofSeconds(5))).forEach(HEDGED, _ -> primary(60))));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void P9_the_message_shows_the_user_method(TaskRunnable<Exception> call) {
        Simulation.inManySchedules(_ -> assertThatThrownBy(call::run).hasMessageContaining(LOCATION + ".primary)"));
    }

    @ParameterizedTest
    @CsvSource({"60, primary", "2, replica"})
    void P9_the_message_shows_the_first_attempt_that_is_still_running(int secondsUntilPrimaryFails, String method) {
        Simulation.inManySchedules(_ -> {
            var attempts = new AtomicInteger();

            assertThatThrownBy(() -> TIMED.run(() -> {
                if (attempts.incrementAndGet() == 1) {
                    primary(secondsUntilPrimaryFails);
                } else {
                    replica();
                }
            })).hasMessageContaining(LOCATION + "." + method + ")");
        });
    }

    @Test
    void P5_the_warning_about_a_stuck_hedged_task_says_that_the_task_is_waiting_for_its_attempts() {
        Simulation.withSchedule(0, simulation -> assertThatThrownBy(() -> TIMED.run(() -> simulation.sleepUninterruptibly(60)))
                .hasMessageContaining("deadline of 5 s"));

        assertThat(log.messages()).satisfiesExactlyInAnyOrder(
                task -> assertThat(task).contains("fan-out/0 was").endsWith("still running, waiting for its attempts"),
                first -> assertThat(first).contains("fan-out/0/0 was", "sleepUninterruptibly"),
                second -> assertThat(second).contains("fan-out/0/1 was", "sleepUninterruptibly"));
    }

    private static void primary(int seconds) throws InterruptedException, IOException {
        Context.sleep(ofSeconds(seconds));
        throw new IOException("connection reset");
    }

    private static void replica() throws InterruptedException {
        Context.sleep(ofSeconds(60));
    }
}
