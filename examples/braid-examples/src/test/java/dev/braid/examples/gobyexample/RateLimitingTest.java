package dev.braid.examples.gobyexample;

import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class RateLimitingTest {

    private static final List<String> GUESTS = List.of("a", "b", "c", "d", "e");

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        void serve(List<String> guests, Duration period, int burst, Consumer<String> serve) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(RateLimiting::byChannel, RateLimiting::byRate);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void one_request_is_served_per_period(Version version) throws InterruptedException {
        VirtualTime.explore(20, () -> assertThat(served(version, 1))
                .containsExactly("a at PT0S", "b at PT1M", "c at PT2M", "d at PT3M", "e at PT4M"));
    }

    @ParameterizedTest
    @MethodSource("versions")
    void an_initial_burst_is_served_immediately_and_later_requests_are_throttled(Version version) throws InterruptedException {
        VirtualTime.explore(20, () -> assertThat(served(version, 3))
                .containsExactly("a at PT0S", "b at PT0S", "c at PT0S", "d at PT1M", "e at PT2M"));
    }

    private static List<String> served(Version version, int burst) throws InterruptedException {
        List<String> served = new ArrayList<>();
        version.serve(GUESTS, ofMinutes(1), burst, guest -> served.add(guest + " at " + VirtualTime.elapsed()));
        return served;
    }
}
