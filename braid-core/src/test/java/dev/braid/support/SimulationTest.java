package dev.braid.support;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.fail;

import org.junit.jupiter.api.Test;

class SimulationTest {

    @Test
    void a_failed_assertion_on_a_concurrent_thread_fails_the_test() {
        assertThatThrownBy(() -> Simulation.withSchedule(0, simulation -> simulation.runConcurrently(() -> fail("wrong count"))))
                .hasStackTraceContaining("wrong count");
    }
}
