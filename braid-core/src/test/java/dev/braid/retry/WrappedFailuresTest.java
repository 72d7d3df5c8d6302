package dev.braid.retry;

import static dev.braid.support.Simulation.inFewSchedules;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Retry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests which wrappers a rule that names a type looks through. */
class WrappedFailuresTest {

    private static final Retry ONCE = Retry.times(1).backoff(ofSeconds(1));

    static Stream<Exception> ofFutures() {
        return Stream.of(
                new IOException(),
                new ExecutionException(new IOException()),
                new CompletionException(new IOException()),
                new ExecutionException(new CompletionException(new IOException())));
    }

    static Stream<Exception> ofOtherWrappers() {
        return Stream.of(
                new UncheckedIOException(new IOException()),
                new ExecutionException(new IllegalStateException(new IOException())),
                new IllegalStateException(new ExecutionException(new IOException())),
                new ExecutionException("no cause", null));
    }

    @ParameterizedTest
    @MethodSource("ofFutures")
    void a_type_matches_inside_the_exceptions_of_futures(Exception thrown) {
        assertAttempts(ONCE.on(IOException.class), thrown, 0, 1);
        assertAttempts(ONCE.unless(IOException.class), thrown, 0);
        assertAttempts(ONCE.delayFrom(IOException.class, _ -> Optional.of(ofSeconds(9))), thrown, 0, 9);
    }

    @ParameterizedTest
    @MethodSource("ofOtherWrappers")
    void a_type_matches_inside_no_other_wrapper(Exception thrown) {
        assertAttempts(ONCE.on(IOException.class), thrown, 0);
        assertAttempts(ONCE.unless(IOException.class), thrown, 0, 1);
        assertAttempts(ONCE.delayFrom(IOException.class, _ -> Optional.of(ofSeconds(9))), thrown, 0, 1);
    }

    @Test
    void a_rule_that_names_the_wrapper_matches_it() {
        var thrown = new ExecutionException(new IOException());

        assertAttempts(ONCE.on(ExecutionException.class).delayFrom(ExecutionException.class, _ -> Optional.of(ofSeconds(9))), thrown, 0, 9);
    }

    @Test
    void a_delay_function_that_finds_nothing_in_the_wrapper_gets_the_exception_inside() {
        Retry retry = ONCE.delayFrom(Exception.class, e -> e instanceof IOException ? Optional.of(ofSeconds(9)) : Optional.empty());

        assertAttempts(retry, new ExecutionException(new IOException()), 0, 9);
    }

    @Test
    void a_predicate_gets_only_the_exception_as_thrown() {
        assertAttempts(ONCE.on(e -> !(e.getCause() instanceof IOException)), new ExecutionException(new IOException()), 0);
    }

    @Test
    void the_delay_that_an_awaited_future_asks_for_applies() {
        inFewSchedules(simulation -> {
            var attempts = new AtomicInteger();
            Retry retry = ONCE.onCause(IOException.class).delayFrom(IOException.class, _ -> Optional.of(ofSeconds(3)));

            FanOut.limit(1).withRetry(retry).run(() -> Context.await(attempts.incrementAndGet() == 1
                    ? CompletableFuture.failedFuture(new IOException())
                    : CompletableFuture.completedFuture(1)));

            assertThat(simulation.seconds()).isEqualTo(3);
        });
    }

    private static void assertAttempts(Retry retry, Exception thrown, long... seconds) {
        inFewSchedules(simulation -> {
            List<Long> attempts = new ArrayList<>();

            assertThatThrownBy(() -> FanOut.limit(1).withRetry(retry).run(() -> {
                attempts.add(simulation.seconds());
                throw thrown;
            })).isSameAs(thrown);

            assertThat(attempts.stream().mapToLong(Long::longValue).toArray()).as("%s", retry).containsExactly(seconds);
        });
    }
}
