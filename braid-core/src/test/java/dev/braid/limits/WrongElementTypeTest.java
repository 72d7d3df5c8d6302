package dev.braid.limits;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.LogRecorder;
import java.io.File;
import java.net.URI;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/**
 * A key or cost function that expects the wrong element type fails every task. A policy that tolerates failures would hide this mistake, so
 * Braid logs the mismatch.
 */
class WrongElementTypeTest {

    private static final FanOut TOLERANT = FanOut.limit(2).toleratingAll();
    private static final List<String> URLS = List.of("a", "b", "c");

    static final List<FanOut> MISMATCHED = List.of(
            TOLERANT.withLimitPer(URI::getHost, 1),
            TOLERANT.withLimitPer(File::getParent, 1),
            TOLERANT.withPermits(Permits.of(9).weighing(File::length)),
            TOLERANT.withRate(Rate.of(9, ofSeconds(1)).weighing(URI::getPort)));

    @RegisterExtension
    final LogRecorder log = new LogRecorder();

    @ParameterizedTest
    @FieldSource("MISMATCHED")
    void a_mismatched_function_is_logged_once_and_the_call_still_returns_normally(FanOut policy) throws Exception {
        var calls = new AtomicInteger();

        policy.forEach(URLS, _ -> calls.incrementAndGet());
        Pipeline.from(URLS).forEach(policy, _ -> calls.incrementAndGet());

        assertThat(calls).hasValue(0);
        assertThat(log.messages()).singleElement().asString().contains("does not accept the element's type", "WrongElementTypeTest");
    }

    @Test
    void other_failures_of_a_key_function_are_not_logged() throws Exception {
        TOLERANT.withLimitPer((String url) -> Integer.parseInt(url), 1).forEach(URLS, _ -> {});

        assertThat(log.messages()).isEmpty();
    }
}
