package dev.braid.test.drain;

import static org.assertj.core.api.Assertions.assertThatCode;

import dev.braid.test.Schedule;
import dev.braid.test.VirtualTime;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Drains pipelines of random shapes at random moments. Use {@code -Dbraid.drain.tries} for more of them. */
class DrainLedgerTest {

    private static final int TRIES = Integer.getInteger("braid.drain.tries", 200);

    @Test
    void a_drain_interrupts_no_task_and_accounts_for_every_element() {
        for (Schedule schedule : VirtualTime.schedules(TRIES)) {
            var random = new SplittableRandom(schedule.seed());
            PipelineShape shape = PipelineShape.random(random);

            assertThatCode(() -> schedule.run(() -> new DrainedPipeline(shape, random).runAndCheck()))
                    .as("%s with %s", shape, schedule)
                    .doesNotThrowAnyException();
        }
    }
}
