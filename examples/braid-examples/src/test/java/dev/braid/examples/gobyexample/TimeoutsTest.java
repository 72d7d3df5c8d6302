package dev.braid.examples.gobyexample;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TimeoutsTest {

    /** One of the example's alternative implementations. */
    @FunctionalInterface
    interface Version {
        String ask(TaskCallable<String, RuntimeException> oracle, Duration timeout) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(Timeouts::bySelect, Timeouts::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void a_fast_call_returns_without_waiting_for_the_timeout(Version version) throws Exception {
        assertThat(BackgroundCall.start(() -> version.ask(() -> "yes", ofDays(1))).join()).isEqualTo("yes");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void no_task_is_left_running_after_a_timeout(Version version) throws InterruptedException {
        var started = new AtomicBoolean();
        var ended = new AtomicBoolean();

        String result = version.ask(
                () -> {
                    started.set(true);
                    try {
                        new CountDownLatch(1).await();
                        return "never";
                    } finally {
                        ended.set(true);
                    }
                },
                ofMillis(50));

        assertThat(result).isEqualTo(Timeouts.NOTHING);
        assertThat(ended.get()).isEqualTo(started.get()); // on a busy machine, the task may never start
    }

    @Test
    void the_fan_out_cancels_its_task_when_the_timeout_expires() throws InterruptedException {
        VirtualTime.run(() -> {
            var ended = new AtomicBoolean();
            String result = Timeouts.byFanOut(
                    () -> {
                        try {
                            Context.sleep(ofHours(2));
                            return "too late";
                        } finally {
                            ended.set(true);
                        }
                    },
                    ofHours(1));

            assertThat(result).isEqualTo(Timeouts.NOTHING);
            assertThat(ended).isTrue();
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(1));
        });
    }

    @Test
    void the_fan_out_throws_a_task_failure_without_waiting_for_the_timeout() {
        assertThatThrownBy(() -> BackgroundCall.start(() -> Timeouts.byFanOut(TimeoutsTest::fail, ofDays(1))).join())
                .hasMessage("hoarse");
    }

    private static String fail() {
        throw new IllegalStateException("hoarse");
    }
}
