package dev.braid.benchmarks.channel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TopologyTest {

    @Test
    void all_elements_are_positive_and_within_the_integer_cache() {
        assertThat(IntStream.range(0, 1_000).mapToObj(Topology::element)).allMatch(element -> element > 0 && element <= 127);
    }

    @Test
    void each_sender_starts_with_the_first_element() {
        assertThat(new Topology.ManyToMany(0, 1, 1, 4).sum()).isEqualTo(1 + 2 + 3 + 4);
        assertThat(new Topology.ManyToMany(0, 2, 1, 4).sum()).isEqualTo(2 * (1 + 2));
        assertThat(new Topology.TwoWaySelect(0, 4).sum()).isEqualTo(2 * (1 + 2));
        assertThat(new Topology.Chain(0, 9, 4).sum()).isEqualTo(1 + 2 + 3 + 4);
    }

    @Test
    void an_element_count_that_cannot_be_divided_evenly_is_rejected() {
        assertThatThrownBy(() -> new Topology.ManyToMany(0, 4, 1, 10))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("10 elements cannot be shared equally by 4 senders and 1 receivers");
        assertThatThrownBy(() -> new Topology.TwoWaySelect(0, 3))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("3 elements cannot be shared equally by 2 senders");
    }
}
