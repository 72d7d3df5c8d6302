package dev.braid.deadline;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.channel.Case;
import dev.braid.channel.Channel;
import dev.braid.channel.Select;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A timed wait whose timeout is not positive returns immediately, even if subtracting from that timeout would overflow. */
class ExpiredTimeoutTest {

    private final Callable<Object> endless = new SynchronousQueue<>()::take;

    static List<Duration> timeouts() {
        return List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofNanos(Long.MIN_VALUE), Duration.ofSeconds(Long.MIN_VALUE));
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void P4_an_executor_does_not_wait(Duration timeout) throws Exception {
        long nanos = NANOSECONDS.convert(timeout);
        try (ExecutorService executor = FanOut.unlimited().executor()) {
            try {
                assertThat(executor.awaitTermination(nanos, NANOSECONDS)).isFalse();
                assertThat(executor.invokeAll(List.of(endless), nanos, NANOSECONDS)).singleElement().matches(Future::isCancelled);
                assertThatThrownBy(() -> executor.invokeAny(List.of(endless), nanos, NANOSECONDS)).isInstanceOf(TimeoutException.class);
                assertThatThrownBy(() -> executor.submit(endless).get(nanos, NANOSECONDS)).isInstanceOf(TimeoutException.class);
            } finally {
                executor.shutdownNow();
            }
        }
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void P4_joinRuns_does_not_wait(Duration timeout) throws Exception {
        CancellableContext application = Context.current().withCancel();

        assertThat(application.call(() -> FanOut.limit(1).call(() -> FanOut.joinRuns(application, timeout)))).hasSize(1);
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void P4_a_channel_does_not_wait(Duration timeout) throws Exception {
        Channel<String> channel = Channel.rendezvous();

        assertThat(channel.trySend("element", timeout)).isFalse();
        assertThat(channel.tryReceive(timeout)).isEmpty();
        String selected = Select.select(Case.receive(channel, element -> element), Case.after(timeout, () -> "timeout"));
        assertThat(selected).isEqualTo("timeout");
    }

    @ParameterizedTest
    @MethodSource("timeouts")
    void P4_sleep_does_not_wait(Duration timeout) {
        Simulation.withSchedule(0, simulation -> {
            Context.sleep(timeout);

            assertThat(simulation.nanos()).isZero();
        });
    }
}
