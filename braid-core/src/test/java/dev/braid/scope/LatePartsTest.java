package dev.braid.scope;

import static dev.braid.support.Simulation.inManySchedules;
import static dev.braid.support.Simulation.sleep;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Parts;
import dev.braid.TaskCallable;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests late parts, which are started by other parts. Late parts are treated like parts started by the block, even if the block has already
 * returned.
 */
class LatePartsTest {

    private static final FanOut POLICY = FanOut.unlimited().withTimeout(ofSeconds(10));

    enum Kind {
        REQUIRED,
        OPTIONAL;

        Object start(Parts parts, String name, TaskCallable<Object, RuntimeException> call) {
            return this == REQUIRED ? parts.required(name, call) : parts.optional(name, call);
        }
    }

    private static String order(Parts parts, Kind reserve, Kind charge, int chargeSeconds) {
        reserve.start(parts, "reserve", () -> {
            sleep(1);
            return charge.start(parts, "charge", () -> {
                sleep(chargeSeconds);
                return 0;
            });
        });
        return "order accepted";
    }

    @ParameterizedTest
    @EnumSource
    void a_late_required_part_that_misses_the_deadline_fails_the_call(Kind starter) {
        inManySchedules(_ -> {
            List<String> discarded = new ArrayList<>();
            FanOut policy = POLICY.handlingDiscarded(String.class, discarded::add);

            assertThatThrownBy(() -> policy.parts(parts -> order(parts, starter, Kind.REQUIRED, 60)))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageContaining("charge");
            assertThat(discarded).containsExactly("order accepted");
        });
    }

    @Test
    void a_required_part_that_is_started_after_the_deadline_fails_the_call() {
        inManySchedules(simulation -> assertThatThrownBy(() -> POLICY.parts(parts -> parts.optional("reserve", () -> {
            simulation.sleepUninterruptibly(11);
            return parts.required("charge", () -> 0);
        }))).isInstanceOf(DeadlineExceededException.class));
    }

    @ParameterizedTest
    @CsvSource({"REQUIRED, 2", "OPTIONAL, 60"})
    void a_late_part_that_succeeds_or_is_optional_does_not_fail_the_call(Kind charge, int seconds) {
        inManySchedules(_ -> {
            String result = POLICY.parts(parts -> order(parts, Kind.OPTIONAL, charge, seconds));

            assertThat(result).isEqualTo("order accepted");
        });
    }

    @Test
    void Parts_missing_includes_parts_that_are_started_while_the_method_is_waiting() {
        inManySchedules(_ -> {
            List<String> missing = POLICY.parts(parts -> {
                order(parts, Kind.OPTIONAL, Kind.OPTIONAL, 60);
                return parts.missing();
            });

            assertThat(missing).containsExactly("charge");
        });
    }
}
