package dev.braid.pipeline.internal.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests the cost of deadlock detection. */
class DeadlockDetectorTest {

    private static final int SEGMENTS = 1_000;

    @BeforeAll
    static void loadBraid() {
        assertThat(FanOut.unlimited()).isNotNull(); // initializing FanOut sets up the state that the detector's timers need
    }

    @Test
    void registered_waits_are_checked_together_after_a_delay() {
        Simulation.inManySchedules(_ -> {
            var checks = new AtomicInteger();
            var deadlocks = new DeadlockDetector();
            Segment running = new Segment(deadlocks);
            deadlocks.enable();
            BooleanSupplier canProceed = () -> checks.incrementAndGet() < 0;
            for (int i = 0; i < SEGMENTS; i++) {
                deadlocks.enter(new Segment(deadlocks), Wait.forElement(canProceed, List.of(running)));
            }
            assertThat(checks).hasValue(0);

            Context.sleep(Duration.ofSeconds(1));
            assertThat(checks).hasValue(SEGMENTS);

            Context.sleep(Duration.ofSeconds(1));
            assertThat(checks).as("checks after another second without a new wait").hasValue(SEGMENTS);
        });
    }
}
