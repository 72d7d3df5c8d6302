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

    /** A version of the example. */
    @FunctionalInterface
    interface Version {
        String ask(TaskCallable<String, RuntimeException> oracle, Duration patience) throws InterruptedException;
    }

    static Stream<Version> versions() {
        return Stream.of(Timeouts::bySelect, Timeouts::byFanOut);
    }

    @ParameterizedTest
    @MethodSource("versions")
    void an_answer_in_time_is_returned_at_once(Version version) throws Exception {
        assertThat(BackgroundCall.start(() -> version.ask(() -> "yes", ofDays(1))).end()).isEqualTo("yes");
    }

    @ParameterizedTest
    @MethodSource("versions")
    void after_a_time_out_no_task_is_left_running(Version version) throws InterruptedException {
        var started = new AtomicBoolean();
        var ended = new AtomicBoolean();

        String answer = version.ask(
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

        assertThat(answer).isEqualTo(Timeouts.NOTHING);
        assertThat(ended.get()).isEqualTo(started.get()); // on a busy machine it may not even start
    }

    @Test
    void the_fan_out_stops_the_oracle_at_the_time_out() throws InterruptedException {
        VirtualTime.run(() -> {
            var ended = new AtomicBoolean();
            String answer = Timeouts.byFanOut(
                    () -> {
                        try {
                            Context.sleep(ofHours(2));
                            return "too late";
                        } finally {
                            ended.set(true);
                        }
                    },
                    ofHours(1));

            assertThat(answer).isEqualTo(Timeouts.NOTHING);
            assertThat(ended).isTrue();
            assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(1));
        });
    }

    @Test
    void the_fan_out_throws_a_failure_of_the_oracle_at_once() {
        assertThatThrownBy(() -> BackgroundCall.start(() -> Timeouts.byFanOut(TimeoutsTest::fail, ofDays(1))).end())
                .hasMessage("hoarse");
    }

    private static String fail() {
        throw new IllegalStateException("hoarse");
    }
}
