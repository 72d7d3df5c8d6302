package dev.braid.pipeline.random;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.pipeline.Overflow;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Flow.Subscriber;
import java.util.concurrent.Flow.Subscription;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Bugs that {@link RandomPipelinesTest} has found, each as the smallest program that shows it. */
class RandomPipelinesRegressionTest {

    /** Sleeps. Turns an interrupt into another exception, as a closed connection does. */
    private static int sleepTranslatingInterrupt(int element, int seconds) {
        try {
            Simulation.sleep(seconds);
            return element;
        } catch (InterruptedException e) {
            throw new IllegalStateException("connection closed", e);
        }
    }

    /** Each branch of the inner split leads back to the outer branch, which was therefore counted as used twice, and rejected. */
    @Test
    void a_branch_may_be_split_again() throws Exception {
        Pipeline<Integer> numbers = Pipeline.of(1, 2, 3);

        assertThat(numbers.broadcast(2, all -> all.get(0)
                                .zip(all.get(1).broadcast(2, more -> more.get(0).zip(more.get(1), Integer::sum)), Integer::sum))
                        .toList())
                .containsExactly(3, 6, 9);
        assertThat(numbers.<Integer>broadcast(branch -> branch, branch -> branch.balance(3, each -> each)).toList())
                .containsExactlyInAnyOrder(1, 1, 2, 2, 3, 3);
        assertThat(numbers.partition(x -> x > 1, (big, small) -> big.partition(x -> x > 2, (bigger, two) -> bigger.concat(two))
                                .concat(small))
                        .toList())
                .containsExactly(3, 2, 1);
        assertThat(numbers.groupBy(x -> x, 3, (_, group) -> group.<Integer>broadcast(x -> x, x -> x)).count()).isEqualTo(6);
    }

    /** The check for branches that are used twice also looks behind an inner split. */
    @Test
    void a_branch_that_is_split_and_also_used_directly_is_rejected() {
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(2, all -> all.get(0)
                        .merge(all.get(1).<Integer>broadcast(x -> x, x -> x), all.get(1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("uses branch 1 more than once");
        assertThatThrownBy(() -> Pipeline.of(1).broadcast(1, all -> {
                    Pipeline<Integer> split = all.get(0).<Integer>broadcast(x -> x, x -> x);
                    return split.merge(split);
                }))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("uses branch 0 more than once");
    }

    /** Closing the stream threw the exception with which the function had reacted to the cancellation. */
    @Test
    void P6_closing_a_stream_does_not_throw_the_exception_of_a_function_that_it_has_cancelled() {
        Simulation.inManySchedules(_ -> {
            try (Stream<Integer> stream = Pipeline.of(1, 2).map(x -> x == 1 ? x : sleepTranslatingInterrupt(x, 60)).stream()) {
                assertThat(stream.iterator().next()).isEqualTo(1);
                Simulation.sleep(1);
            }
        });
    }

    /** A prefetched element had failed, and its source was being closed, when the stream was closed: that threw the failure. */
    @Test
    void closing_a_stream_does_not_throw_the_failure_of_a_prefetched_element() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> failing = Pipeline.using(
                    () -> "resource",
                    _ -> Pipeline.of(1, 2).map(x -> {
                        if (x == 2) {
                            throw new IllegalStateException("disk on fire");
                        }
                        return x;
                    }),
                    _ -> simulation.sleepUninterruptibly(60));

            assertThatCode(() -> {
                        try (Stream<Integer> stream = failing.stream()) {
                            assertThat(stream.iterator().next()).isEqualTo(1);
                            Simulation.sleep(1);
                        }
                    })
                    .doesNotThrowAnyException();
        });
    }

    /** The subscriber received the exception with which the function had reacted to the cancellation, in place of the deadline. */
    @Test
    void P6_a_subscriber_receives_the_deadline_and_not_the_exception_of_a_function_that_it_has_cancelled() {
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

    /** The deadlock detector took a stage that waits for its next period for one that can continue by itself, each time anew. */
    @Test
    void P4_a_graph_that_is_stuck_behind_a_sample_fails() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many())
                    .broadcast(2, all -> all.get(0)
                            .sample(ofMillis(5))
                            .batch(2)
                            .map(List::getFirst)
                            .interleave(all.get(1)));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    /** The deadlock detector failed a stage that only waited behind the cycle. Nobody read that failure, and no second check followed. */
    @ParameterizedTest
    @MethodSource("readingAhead")
    void P4_a_stuck_graph_fails_even_if_a_stage_outside_of_the_cycle_waits_too(UnaryOperator<Pipeline<Integer>> stage) {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many()).broadcast(2, all -> all.get(0)
                    .<Integer>partition(_ -> true, (accepted, none) -> stage.apply(accepted).zip(none, Integer::sum))
                    .zip(all.get(1), Integer::sum));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    static Stream<UnaryOperator<Pipeline<Integer>>> readingAhead() {
        return Stream.of(all -> all.sample(ofMillis(5)), all -> all.map(x -> x).buffer(1_000));
    }

    /** The deadlock detector took a stage that starts with the first request for one that can continue by itself. */
    @ParameterizedTest
    @MethodSource("lagging")
    void P4_a_graph_that_is_stuck_before_a_stage_that_has_not_started_fails(UnaryOperator<Pipeline<Integer>> stage) {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many()).broadcast(2, all -> all.get(0).concat(stage.apply(all.get(1))));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }

    static Stream<UnaryOperator<Pipeline<Integer>>> lagging() {
        return Stream.of(
                all -> all,
                all -> all.parallel(FanOut.limit(1), x -> x),
                all -> all.parallelUnordered(FanOut.unlimited(), x -> x),
                all -> all.buffer(1),
                all -> all.buffer(1).buffer(1),
                all -> all.buffer(1, Overflow.DROP_NEWEST, _ -> {}),
                all -> all.batch(2, ofSeconds(1)).flatMap(Pipeline::from),
                all -> all.sample(ofSeconds(1)),
                all -> all.debounce(ofSeconds(1)),
                all -> all.balance(2, each -> each),
                all -> all.groupBy(x -> x % 3, 2, (_, each) -> each),
                all -> all.broadcast(x -> x, x -> x),
                all -> all.throttle(1, ofSeconds(1)).parallel(FanOut.limit(2), x -> x).merge(Pipeline.of(1)));
    }

    private static List<Integer> many() {
        return Stream.iterate(0, i -> i + 1).limit(600).toList();
    }

    /** When the branches needed no more elements, the source was interrupted, and its exception was taken for a failure of the input. */
    @Test
    void P6_the_exception_of_a_source_that_is_stopped_by_its_branches_is_ignored() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> slow = Pipeline.of(1, 2, 3).map(x -> x == 3 ? sleepTranslatingInterrupt(x, 60) : x);

            assertThat(slow.broadcast(2, all -> all.get(0).take(2).zip(all.get(1), Integer::sum)).toList()).containsExactly(2, 4);
            assertThat(slow.partition(x -> true, (all, none) -> all.concat(none)).take(2).toList()).containsExactly(1, 2);
            assertThat(slow.groupBy(x -> 1, 1, (_, all) -> all.take(2)).take(2).toList()).containsExactly(1, 2);
        });
    }

    /** The exception with which a function had reacted to the cancellation became a failed element, and was handled as such. */
    @Test
    void P6_the_exception_of_a_cancelled_function_is_no_failed_element() {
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

    /** When the task that fills a branch was cancelled, the branch seemed to have ended, and the next one was read. */
    @Test
    void P3_a_branch_of_a_cancelled_run_does_not_seem_to_have_ended() {
        Simulation.inManySchedules(simulation -> {
            Throwable stopped = catchThrowable(() -> Pipeline.of(1, 2, 3)
                    .peek(x -> Simulation.sleep(x == 3 ? 60 : 0))
                    .partition(x -> x == 1, (one, others) -> others.concat(one))
                    .under(FanOut.unlimited().withTimeout(ofSeconds(10)))
                    .forEach(x -> simulation.note("stopped " + x)));
            assertThat(stopped).isInstanceOf(DeadlineExceededException.class);
            assertThat(simulation.notes()).noneMatch(note -> note.startsWith("stopped 1"));
        });
    }

    /** A branch that the reader had finished with was not closed, filled up, and blocked the others. */
    @Test
    void P4_a_branch_that_has_ended_in_an_interleave_does_not_block_the_others() {
        Simulation.inManySchedules(_ -> assertThat(Pipeline.from(many())
                        .broadcast(2, all -> all.get(0).take(1).parallelUnordered(FanOut.limit(2), x -> x).interleave(all.get(1)))
                        .count())
                .isEqualTo(601));
    }

    /** The deadlock detector took branches that wait for the one that is pulling for some that can continue by themselves. */
    @Test
    void P4_a_graph_that_is_stuck_behind_a_balance_fails() {
        Simulation.inManySchedules(_ -> {
            Pipeline<Integer> stuck = Pipeline.from(many())
                    .broadcast(2, all -> all.get(0).<Integer>balance(4, each -> each).concat(all.get(1)));

            assertThatThrownBy(stuck::count).isInstanceOf(IllegalStateException.class).hasMessageStartingWith("the pipeline is stuck");
        });
    }
}
