package dev.braid.examples.gobyexample;

import static java.time.Duration.ofHours;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.test.VirtualTime;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class ChannelSynchronizationTest {

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        void bake(TaskRunnable<RuntimeException> heat, TaskRunnable<RuntimeException> bake) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(ChannelSynchronization::byChannel, ChannelSynchronization::byJoin);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_second_step_waits_for_the_first_to_finish(Version version) throws InterruptedException {
        VirtualTime.explore(20, () -> {
            List<String> done = new ArrayList<>();

            version.bake(
                    () -> {
                        Context.sleep(ofHours(1));
                        done.add("hot");
                    },
                    () -> done.add("baked after " + VirtualTime.elapsed()));

            assertThat(done).containsExactly("hot", "baked after PT1H");
        });
    }

    @ParameterizedTest
    @MethodSource("versions")
    void the_second_step_does_not_run_if_the_first_fails(Version version) {
        List<String> done = new ArrayList<>();

        assertThatThrownBy(() -> version.bake(
                        () -> {
                            throw new IllegalStateException("no gas");
                        },
                        () -> done.add("baked")))
                .hasMessage("no gas");

        assertThat(done).isEmpty();
    }
}
