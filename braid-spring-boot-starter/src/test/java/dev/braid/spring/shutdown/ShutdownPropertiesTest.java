package dev.braid.spring.shutdown;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShutdownPropertiesTest {

    /** An interrupt is first repeated after five seconds. */
    @ParameterizedTest
    @CsvSource({"30, 23", "10, 3", "4, 2"})
    void the_default_leaves_room_for_a_repeated_interrupt_unless_the_phase_is_short(int phase, int cancelAfter) {
        assertThat(new ShutdownProperties(true, null).cancelAfter(ofSeconds(phase))).isEqualTo(ofSeconds(cancelAfter));
    }
}
