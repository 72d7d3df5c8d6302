package dev.braid.examples.gobyexample;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.examples.gobyexample.StatefulGoroutines.Wish;
import dev.braid.test.VirtualTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class StatefulGoroutinesTest {

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        List<String> owners(List<Wish> wishes) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(StatefulGoroutines::byOwner, StatefulGoroutines::byMap);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void concurrent_requests_for_a_seat_all_see_the_same_owner(Version version) throws InterruptedException {
        checkOwners(version, 1000, 10);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void each_seat_gets_exactly_one_owner_regardless_of_scheduling(Version version) throws InterruptedException {
        VirtualTime.explore(50, () -> checkOwners(version, 12, 3));
    }

    private static void checkOwners(Version version, int guests, int seats) throws InterruptedException {
        List<Wish> wishes = IntStream.range(0, guests).mapToObj(i -> new Wish("guest " + i, i % seats)).toList();

        List<String> owners = version.owners(wishes);

        assertThat(owners).hasSize(guests);
        Map<Integer, String> plan = new HashMap<>();
        for (int i = 0; i < guests; i++) {
            int seat = wishes.get(i).seat();
            plan.putIfAbsent(seat, owners.get(i));
            assertThat(owners.get(i)).isEqualTo(plan.get(seat));
            assertThat(wishes).contains(new Wish(owners.get(i), seat));
        }
    }
}
