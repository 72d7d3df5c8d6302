package dev.braid.threads;

import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.support.LogRecorder;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cancelled task may be flushing, so its interrupt is first repeated after five seconds, when the task is also reported. */
class RepeatedInterruptTest {

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    @ParameterizedTest
    @CsvSource({"3, flushed at 4", "60, aborted at 6"})
    void P5_a_flush_may_take_up_to_five_seconds(int seconds, String ending) {
        Simulation.inManySchedules(simulation -> {
            loseRace(FanOut.unlimited(), simulation, seconds);

            assertThat(simulation.notes()).containsExactly(ending);
        });
    }

    @Test
    void P5_the_report_shows_the_cleanup_that_the_repeat_aborts() {
        Simulation.withSchedule(0, simulation -> loseRace(FanOut.unlimited(), simulation, 60));

        assertThat(log.messages()).singleElement().asString().contains("5 s ago", "CountDownLatch.await", "its interrupt was repeated");
    }

    @Test
    void P5_the_report_claims_no_repeat_before_the_cleanup_time_is_over() {
        Simulation.withSchedule(0, simulation -> {
            loseRace(FanOut.unlimited().withCleanUpTime(ofSeconds(20)), simulation, 60);

            assertThat(simulation.notes()).containsExactly("aborted at 21");
        });

        assertThat(log.messages()).singleElement().asString().contains("5 s ago").doesNotContain("repeated");
    }

    @Test
    void P5_a_cleanup_time_of_one_second_overrides_the_default() {
        Simulation.inFewSchedules(simulation -> {
            loseRace(FanOut.unlimited().withCleanUpTime(ofSeconds(1)), simulation, 60);

            assertThat(simulation.notes()).containsExactly("aborted at 2");
        });
    }

    /** Cancels a task after a second. The task then waits for a flush, which takes the given time. */
    private static void loseRace(FanOut policy, Simulation simulation, int seconds) throws InterruptedException {
        var flushed = new CountDownLatch(1);
        simulation.runConcurrently(() -> {
            sleep(1 + seconds);
            flushed.countDown();
        });
        policy.firstSuccess(List.of("producer", "winner"), name -> {
            try {
                sleep(name.equals("winner") ? 1 : 600);
            } finally {
                if (name.equals("producer")) {
                    simulation.note(awaitFlush(flushed));
                }
            }
            return name;
        });
        Simulation.awaitOthers();
    }

    private static String awaitFlush(CountDownLatch flushed) {
        try {
            flushed.await();
            return "flushed";
        } catch (InterruptedException _) {
            return "aborted";
        }
    }
}
