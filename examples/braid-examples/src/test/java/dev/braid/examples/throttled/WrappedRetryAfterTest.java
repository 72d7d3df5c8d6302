package dev.braid.examples.throttled;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;

/** Tests the retry rule for a client that throws while its service is busy. The manual quotes this test. */
class WrappedRetryAfterTest {

    private static final Retry RETRY = Retry.times(2)
            .onCause(IOException.class)
            .delayFrom(BusyException.class, BusyException::retryAfter)
            .delayFrom(ExecutionException.class, e -> e.getCause() instanceof BusyException busy ? busy.retryAfter() : Optional.empty());

    @Test
    @InVirtualTime
    void the_servers_delay_applies_whether_the_exception_is_thrown_or_awaited() throws Exception {
        List<Duration> attempts = new ArrayList<>();

        FanOut.limit(1).withRetry(RETRY).run(() -> {
            attempts.add(VirtualTime.elapsed());
            switch (attempts.size()) {
                case 1 -> throw new BusyException();
                case 2 -> Context.await(CompletableFuture.failedFuture(new BusyException()));
                default -> {}
            }
        });

        assertThat(attempts).containsExactly(Duration.ZERO, ofSeconds(60), ofSeconds(120));
    }

    private static final class BusyException extends IOException {

        private static final long serialVersionUID = 1;

        Optional<Duration> retryAfter() {
            return Optional.of(ofSeconds(60));
        }
    }
}
