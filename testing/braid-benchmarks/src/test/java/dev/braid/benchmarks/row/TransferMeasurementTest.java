package dev.braid.benchmarks.row;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.benchmarks.channel.Topology;
import dev.braid.benchmarks.channel.Transport;
import org.junit.jupiter.api.Test;

class TransferMeasurementTest {

    private final TransferMeasurement measurement = new TransferMeasurement(new Topology.ManyToMany(0, 1, 1, 4));

    @Test
    void a_wrong_sum_fails_the_measurement() {
        assertThatThrownBy(() -> measurement.nanosPerElement(transport(11)).measurement().call())
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("some: the received elements add up to 11 instead of 10, ManyToMany[");
    }

    @Test
    void a_correct_sum_yields_a_positive_time() throws Exception {
        assertThat(measurement.nanosPerElement(transport(10)).measurement().call()).isPositive();
    }

    private static Transport transport(long sum) {
        return new Transport() {
            @Override
            public String name() {
                return "some";
            }

            @Override
            public long transfer(Topology topology) {
                return sum;
            }
        };
    }
}
