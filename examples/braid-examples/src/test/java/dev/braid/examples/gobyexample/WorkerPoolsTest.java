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

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        List<String> iron(int workers, List<String> shirts, TaskFunction<String, String, RuntimeException> iron)
                throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(WorkerPools::byChannels, WorkerPools::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void three_workers_process_seven_tasks_in_three_rounds(Version version) throws InterruptedException {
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
    void an_empty_input_produces_no_results(Version version) throws InterruptedException {
        assertThat(version.iron(3, List.of(), shirt -> shirt)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("versions")
    void a_failed_task_fails_the_whole_call(Version version) {
        assertThatThrownBy(() -> version.iron(3, SHIRTS, shirt -> {
            if (shirt.equals("1")) {
                throw new IllegalStateException("burnt");
            }
            return shirt;
        })).hasMessage("burnt");
    }

    @Test
    void channels_return_results_in_completion_order_while_a_fan_out_keeps_input_order() throws InterruptedException {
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
