package dev.braid.examples.gobyexample;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.TaskFunction;
import dev.braid.test.VirtualTime;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WorkerPoolsTest {

    private static final List<String> SHIRTS = IntStream.range(0, 7).mapToObj(Integer::toString).toList();

    /** A version of the example. */
    @FunctionalInterface
    interface Version {
        List<String> iron(int irons, List<String> shirts, TaskFunction<String, String, RuntimeException> iron)
                throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(WorkerPools::byChannels, WorkerPools::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void three_irons_take_three_hours_for_seven_shirts(Version version) throws InterruptedException {
        VirtualTime.explore(20, () -> {
            List<String> ironed = version.iron(3, SHIRTS, shirt -> {
                Context.sleep(ofHours(1));
                return shirt;
            });

            assertThat(ironed).containsExactlyInAnyOrderElementsOf(SHIRTS);
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(3));
        });
    }

    @ParameterizedTest
    @MethodSource("versions")
    void no_shirts_take_no_time(Version version) throws InterruptedException {
        assertThat(version.iron(3, List.of(), shirt -> shirt)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void a_burnt_shirt_stops_all(Version version) {
        assertThatThrownBy(() -> version.iron(3, SHIRTS, shirt -> {
            if (shirt.equals("1")) {
                throw new IllegalStateException("burnt");
            }
            return shirt;
        })).hasMessage("burnt");
    }

    @Test
    void channels_return_results_as_completed_and_a_fan_out_in_order() throws InterruptedException {
        VirtualTime.run(() -> {
            assertThat(WorkerPools.byChannels(2, List.of("3", "1", "1"), WorkerPoolsTest::iron)).containsExactly("1", "1", "3");
            assertThat(WorkerPools.byFanOut(2, List.of("3", "1", "1"), WorkerPoolsTest::iron)).containsExactly("3", "1", "1");
        });
    }

    private static String iron(String hours) throws InterruptedException {
        Context.sleep(ofHours(Integer.parseInt(hours)));
        return hours;
    }
}
