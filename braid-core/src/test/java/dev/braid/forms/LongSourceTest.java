package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The concurrency limit bounds the number of unfinished elements that Braid holds. If results are delivered in order, the window is the
 * bound instead. By contrast, {@code invokeAll} needs a list of all tasks, and a loop that uses Go's errgroup reads input far ahead of the
 * results. Both run out of memory on a long source.
 */
@Tag("slow")
class LongSourceTest {

    private static final long N = 3_000_000;
    private static final int LIMIT = 4;

    private final AtomicInteger unfinished = new AtomicInteger();
    private final AtomicInteger maxUnfinished = new AtomicInteger();
    private final AtomicLong sum = new AtomicLong();

    private Stream<Long> numbers() {
        return LongStream.range(0, N).mapToObj(i -> {
            int now = unfinished.incrementAndGet();
            if (now > maxUnfinished.get()) { // written only here, by one thread at a time
                maxUnfinished.set(now);
            }
            return i;
        });
    }

    private void finish(long number) {
        sum.addAndGet(number);
        unfinished.decrementAndGet();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P8_forEach_holds_no_more_elements_than_the_limit(boolean asStream) throws InterruptedException {
        if (asStream) {
            FanOut.limit(LIMIT).forEach(numbers(), this::finish);
        } else {
            FanOut.limit(LIMIT).forEach(numbers().iterator(), this::finish);
        }

        assertThat(sum).hasValue(N * (N - 1) / 2);
        assertThat(maxUnfinished).hasValueLessThanOrEqualTo(LIMIT);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void P8_collect_holds_no_more_elements_than_the_window(boolean asStream) throws InterruptedException {
        var counting = Collectors.summingLong((Long number) -> {
            finish(number);
            return 1;
        });

        long count = asStream
                ? FanOut.limit(LIMIT).collect(numbers(), number -> number, counting)
                : FanOut.limit(LIMIT).collect(numbers().iterator(), number -> number, counting);

        assertThat(count).isEqualTo(N);
        assertThat(sum).hasValue(N * (N - 1) / 2);
        // Add one for the result that is being accumulated, which no longer counts toward the window.
        assertThat(maxUnfinished).hasValueLessThanOrEqualTo(2 * LIMIT + 1);
    }

    @Test
    void P8_stream_holds_no_more_elements_than_the_window() {
        try (Stream<Long> results = FanOut.limit(LIMIT).stream(numbers().limit(100_000), number -> number)) {
            results.forEach(this::finish);
        }

        assertThat(sum).hasValue(100_000L * 99_999 / 2);
        assertThat(maxUnfinished).hasValueLessThanOrEqualTo(2 * LIMIT + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, LIMIT, Integer.MAX_VALUE})
    void P3_a_run_stops_reading_an_infinite_source_at_the_first_failure(int limit) {
        var pulled = new AtomicInteger();
        Iterator<Integer> endless = IntStream.iterate(0, i -> i + 1)
                .peek(i -> pulled.incrementAndGet())
                .boxed()
                .iterator();

        Throwable thrown = catchThrowable(() -> FanOut.limit(limit).forEach(endless, task -> {
            if (task == 10_000) {
                throw new IOException("disk on fire");
            }
        }));

        assertThat(thrown).isInstanceOf(IOException.class).hasMessage("disk on fire");
        int atReturn = pulled.get();
        for (int i = 0; i < 1_000; i++) {
            Thread.yield();
        }
        assertThat(pulled).as("elements read from the source, which must not increase after the call").hasValue(atReturn);
    }
}
