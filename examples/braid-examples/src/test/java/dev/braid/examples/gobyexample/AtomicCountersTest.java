package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class AtomicCountersTest {

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        long count(List<String> roads, ToLongFunction<String> cars) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(AtomicCounters::byAdder, AtomicCounters::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void concurrent_counting_loses_no_updates(Version version) throws InterruptedException {
        List<String> roads = List.of("north", "south", "east", "west");
        for (int round = 0; round < 10; round++) {
            TaskBarrier barrier = new TaskBarrier(roads.size());

            assertThat(version.count(roads, road -> barrier.pass(1_000_000L))).isEqualTo(4_000_000);
        }
    }
}
