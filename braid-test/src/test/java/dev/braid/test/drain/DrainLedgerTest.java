package dev.braid.test.drain;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.braid.test.Schedule;
import dev.braid.test.VirtualTime;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Drains random calls and pipelines at random moments, and then cancels some. Use {@code -Dbraid.drain.tries} for more of them. */
class DrainLedgerTest {

    private static final int TRIES = Integer.getInteger("braid.drain.tries", 200);

    @Test
    void a_drain_interrupts_no_task_and_accounts_for_every_element() {
        for (Schedule schedule : VirtualTime.schedules(TRIES)) {
            var random = new SplittableRandom(schedule.seed());
            PipelineShape shape = PipelineShape.random(random);
            var attempts = new Attempts(random);

            assertThatCode(() -> schedule.run(() -> new DrainedPipeline(shape, attempts, random).runAndCheck()))
                    .as("%s, %s with %s", shape, attempts, schedule)
                    .doesNotThrowAnyException();
        }
    }

    @Test
    void a_drained_call_finishes_or_hands_back_every_element_and_keeps_no_permit() {
        for (Schedule schedule : VirtualTime.schedules(TRIES)) {
            var random = new SplittableRandom(schedule.seed());
            var attempts = new Attempts(random);
            var call = new DrainedCall(attempts, random);

            assertThatCode(() -> schedule.run(call::runAndCheck)).as("%s, %s with %s", call, attempts, schedule).doesNotThrowAnyException();
        }
    }
}
