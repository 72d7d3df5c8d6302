package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure of the input is recorded at once, even if one thread has read the input for another. */
class SourceFailureOrderTest {

    static Stream<Named<FanOut>> policies() {
        FanOut ownThreads = FanOut.limit(2).threadPerTask();
        return Stream.of(
                Named.of("shared threads", FanOut.limit(2)),
                Named.of("threadPerTask", ownThreads),
                Named.of("with a per-key limit", ownThreads.withLimitPer(row -> row, 1)),
                Named.of("draining on failure", ownThreads.drainingOnFailure()),
                Named.of("without interrupts", ownThreads.withoutInterrupts()));
    }

    @ParameterizedTest
    @MethodSource("policies")
    void P2_the_failure_of_an_iterator_is_thrown_instead_of_the_task_failure_that_it_causes(FanOut policy) {
        Simulation.inManySchedules(_ -> {
            var broken = new CountDownLatch(1);
            var reset = new IllegalStateException("connection reset");
            Iterator<Integer> rows = Stream.iterate(0, _ -> {
                broken.countDown();
                throw reset;
            }).iterator();

            assertThatThrownBy(() -> policy.forEach(rows, _ -> {
                broken.await();
                throw new IllegalArgumentException("cursor is closed");
            })).isSameAs(reset);

            assertThat(Thread.interrupted()).isFalse();
        });
    }
}
