package dev.braid.benchmarks.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SampleTest {

    @Test
    void a_sample_survives_a_round_trip_through_text() {
        var sample = new Sample("Go, by hand", 3, 0.1);

        assertThat(Sample.ofLine(sample.toLine())).isEqualTo(sample);
    }

    /**
     * The benchmark command catches this exception, so that stray output such as a JVM warning does not abort the command and lose all
     * results.
     */
    @ParameterizedTest
    @ValueSource(strings = {"[warning] CodeCache is full", "Braid\tx\t1.0", "Braid\t1\t", "Braid\t1", ""})
    void a_line_that_is_not_a_sample_is_quoted_in_the_error(String line) {
        assertThatThrownBy(() -> Sample.ofLine(line))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("not a sample: " + line);
    }
}
