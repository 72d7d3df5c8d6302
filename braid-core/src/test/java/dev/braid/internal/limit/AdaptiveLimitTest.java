package dev.braid.internal.limit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.limit.SimulatedService.ServiceMeasurement;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that an adaptive limit tracks a service's capacity, whether latencies are constant, variable or mostly short. */
class AdaptiveLimitTest {

    private static final int MAX_LIMIT = 1_000;

    private final AdaptiveLimit limit = new AdaptiveLimit(1, MAX_LIMIT);

    private static Stream<Arguments> services() {
        return Stream.of(8, 30, 100).flatMap(capacity -> Stream.of(
                Arguments.of("equal", capacity, duration(random -> 1)),
                Arguments.of("log-normal", capacity, duration(random -> Math.exp(0.5 * random.nextGaussian() - 0.125))),
                Arguments.of("exponential", capacity, duration(random -> -Math.log(1 - random.nextDouble()))),
                Arguments.of("mostly short", capacity, duration(random -> random.nextInt(20) == 0 ? 10.5 : 0.5))));
    }

    private static ToDoubleFunction<Random> duration(ToDoubleFunction<Random> duration) {
        return duration;
    }

    @ParameterizedTest(name = "{0}, {1} at once")
    @MethodSource("services")
    void the_limit_grows_until_attempts_queue_at_the_service(String name, int capacity, ToDoubleFunction<Random> duration) {
        var service = new SimulatedService(limit, capacity, duration);
        service.run(100);

        ServiceMeasurement settled = service.run(400);

        assertThat(settled.use()).isGreaterThan(0.9);
        assertThat(settled.meanLimit()).isLessThan(2.5 * capacity);
    }

    @ParameterizedTest(name = "{0}, {1} at once")
    @MethodSource("services")
    void the_limit_falls_when_service_capacity_drops_to_a_quarter_and_recovers_afterward(
            String name, int capacity, ToDoubleFunction<Random> duration) {
        var service = new SimulatedService(limit, capacity, duration);
        service.run(100);
        ServiceMeasurement before = service.run(400);

        service.setCapacity(capacity / 4);
        service.run(300);
        ServiceMeasurement slow = service.run(400);
        service.setCapacity(capacity);
        service.run(100);
        ServiceMeasurement recovered = service.run(400);

        assertThat(slow.use()).isGreaterThan(0.9);
        assertThat(slow.meanLimit()).isLessThan(0.6 * before.meanLimit());
        assertThat(recovered.use()).isGreaterThan(0.9);
    }

    @ParameterizedTest(name = "{0}, {1} at once")
    @MethodSource("services")
    void a_service_that_becomes_permanently_slower_is_still_fully_utilized(
            String name, int capacity, ToDoubleFunction<Random> duration) {
        var service = new SimulatedService(limit, capacity, duration);
        service.run(500);

        service.setSlowness(4);
        service.run(400);

        assertThat(service.run(1_600).use()).isGreaterThan(0.9);
    }

    @Test
    void the_limit_does_not_grow_while_it_is_not_saturated() {
        var service = new SimulatedService(limit, 100, random -> 1);
        service.setClients(7);

        service.run(500);

        assertThat(limit.permits()).isLessThanOrEqualTo(16);
    }

    @Test
    void the_limit_falls_close_to_its_minimum_while_all_attempts_fail() {
        var service = new SimulatedService(limit, 100, random -> 1);
        service.run(200);
        assertThat(limit.permits()).isGreaterThan(40);

        service.setFailing(1);
        service.run(100);
        assertThat(limit.permits()).isLessThan(6);

        service.setFailing(0);
        service.run(200);
        assertThat(service.run(100).use()).isGreaterThan(0.9);
    }

    @Test
    void a_failure_removes_its_permits_at_once() {
        new SimulatedService(limit, 100, random -> 1).run(30);
        int before = limit.permits();

        limit.record(AdaptiveLimit.FAILED, 5, before, 1);

        assertThat(limit.permits()).isEqualTo(before - 5);
    }

    @Test
    void the_limit_returns_within_a_few_round_trips_after_an_outage() {
        var service = new SimulatedService(limit, 100, random -> 1);
        service.run(60);
        service.setFailing(1);
        service.run(50);
        assertThat(limit.permits()).isEqualTo(1);

        service.setFailing(0);
        service.run(12);

        assertThat(limit.permits()).isGreaterThan(50);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.01, 0.1, 0.2})
    void failures_that_are_unrelated_to_load_leave_the_service_well_utilized(double share) {
        var service = new SimulatedService(limit, 100, random -> 1);
        service.setFailing(share);
        service.run(100);

        assertThat(service.run(400).use()).isGreaterThan(0.9);
    }

    @Test
    void successes_in_an_underused_pool_do_not_raise_the_limit_that_failures_have_set() {
        var service = new SimulatedService(limit, 100, random -> 1);
        service.run(60);
        int usual = limit.permits();
        while (limit.permits() > 20) {
            limit.record(AdaptiveLimit.FAILED, 1, limit.permits(), 1);
        }

        service.setClients(2);
        service.run(5_000);

        assertThat(limit.permits()).isBetween(20, usual - 10);
    }

    @Test
    void the_limit_does_not_change_until_8_attempts_are_recorded() {
        for (int i = 0; i < 7; i++) {
            limit.record(1_000, 1, 1, 5);
        }
        assertThat(limit.permits()).isEqualTo(1);

        limit.record(1_000, 1, 1, 5);
        assertThat(limit.permits()).isEqualTo(2);
    }

    @Test
    void the_limit_stays_within_its_bounds() {
        var narrow = new AdaptiveLimit(5, 8);
        var service = new SimulatedService(narrow, 100, random -> 1);
        assertThat(narrow.permits()).isEqualTo(5);

        service.run(200);
        assertThat(narrow.permits()).isEqualTo(8);

        service.setFailing(1);
        service.run(200);
        assertThat(narrow.permits()).isEqualTo(5);
    }
}
