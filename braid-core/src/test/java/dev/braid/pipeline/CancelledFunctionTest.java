package dev.braid.pipeline;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** An exception that a function throws because it was cancelled is not reported as a failure of the pipeline (P6). */
class CancelledFunctionTest {

    /**
     * Closing the stream cancels the function, which responds by throwing an exception. {@code close()} must not rethrow that exception.
     */
    @Test
    void P6_closing_a_stream_does_not_throw_the_exception_of_a_cancelled_function() {
        Simulation.inManySchedules(_ -> {
            try (Stream<Integer> stream = Pipeline.of(1, 2).map(x -> x == 1 ? x : sleepTranslatingInterrupt(x, 60)).stream()) {
                assertThat(stream.iterator().next()).isEqualTo(1);
                Simulation.sleep(1);
            }
        });
    }

    /** The deadline cancels the function, which responds by throwing an exception. That exception must not mask the deadline. */
    @Test
    void P6_a_subscriber_receives_the_deadline_exception_even_if_the_cancelled_function_throws() {
        Simulation.inManySchedules(_ -> {
            var end = new CompletableFuture<Void>();

            Pipeline.of(1)
                    .map(x -> sleepTranslatingInterrupt(x, 60))
                    .under(FanOut.unlimited().withTimeout(ofSeconds(1)))
                    .publisher()
                    .subscribe(new Subscriber<>() {
                        @Override
                        public void onSubscribe(Subscription subscription) {
                            subscription.request(1);
                        }

                        @Override
                        public void onNext(Integer item) {}

                        @Override
                        public void onError(Throwable throwable) {
                            end.completeExceptionally(throwable);
                        }

                        @Override
                        public void onComplete() {
                            end.complete(null);
                        }
                    });

            assertThat(catchThrowable(end::get))
                    .isInstanceOf(ExecutionException.class)
                    .hasCauseInstanceOf(DeadlineExceededException.class);
        });
    }

    /** The source is interrupted once the branches need no more elements. The resulting exception is not an upstream failure. */
    @Test
    void P6_a_source_exception_is_ignored_once_the_branches_have_stopped_the_source() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> slow = Pipeline.of(1, 2, 3).map(x -> x == 3 ? sleepTranslatingInterrupt(x, 60) : x);

            assertThat(slow.broadcast(2, all -> all.get(0).take(2).zip(all.get(1), Integer::sum)).toList()).containsExactly(2, 4);
            assertThat(slow.partition(x -> true, (all, none) -> all.concat(none)).take(2).toList()).containsExactly(1, 2);
            assertThat(slow.groupBy(x -> 1, 1, (_, all) -> all.take(2)).take(2).toList()).containsExactly(1, 2);
        });
    }

    /** The function responds to cancellation by throwing an exception, which must not reach {@code recover}. */
    @Test
    void P6_the_exception_of_a_cancelled_function_does_not_become_a_failed_element() {
        Simulation.inManySchedules(simulation -> {
            Throwable thrown = catchThrowable(() -> Pipeline.of(1)
                    .map(x -> sleepTranslatingInterrupt(x, 60))
                    .recover(_ -> 0)
                    .under(FanOut.unlimited().withTimeout(ofSeconds(1)))
                    .forEach(simulation::note));

            assertThat(thrown).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.notes()).isEmpty();
        });
    }

    /** Sleeps, and translates an interrupt into another exception. This mimics a connection that is closed by an interrupt. */
    private static int sleepTranslatingInterrupt(int element, int seconds) {
        try {
            Simulation.sleep(seconds);
            return element;
        } catch (InterruptedException e) {
            throw new IllegalStateException("connection closed", e);
        }
    }
}
