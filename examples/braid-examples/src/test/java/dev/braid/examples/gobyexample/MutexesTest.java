package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class MutexesTest {

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        Map<String, Integer> count(List<String> guests, UnaryOperator<String> wish) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(Mutexes::byLock, Mutexes::byMap, Mutexes::byPermits);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void concurrent_counting_loses_no_updates(Version version) throws InterruptedException {
        List<String> guests = IntStream.range(0, 600).mapToObj(i -> i % 3 == 0 ? "coffee" : "tea").toList();

        for (int round = 0; round < 50; round++) {
            TaskBarrier barrier = new TaskBarrier(guests.size());
            assertThat(version.count(guests, drink -> barrier.pass(drink))).isEqualTo(Map.of("coffee", 200, "tea", 400));
        }
    }
}
