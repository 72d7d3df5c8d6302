package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A failure that reaches user code while its run continues already has the note that identifies its task. */
class DeliveredFailureNoteTest {

    /** Runs one failing task under {@code policy}, and passes the failure to {@code receiver} as soon as it is available. */
    @FunctionalInterface
    interface Delivery {
        void run(FanOut policy, TaskConsumer<Throwable, RuntimeException> receiver) throws Exception;
    }

    /** Delays its note, because the name of a part needs no naming function. Adding a note looks for notes in the cause first. */
    private static final class SlowFailure extends RuntimeException {

        private static final long serialVersionUID = 1;

        @Override
        @SuppressWarnings("UnsynchronizedOverridesSynchronized") // has no state
        public @Nullable Throwable getCause() {
            Thread.yield();
            return null;
        }
    }

    static Stream<Named<Delivery>> deliveries() {
        return Stream.of(
                Named.of("outcomes", (policy, receiver) -> failing(policy).outcomes().forEach(each -> receiver.accept(failureOf(each)))),
                Named.of("dropFailed", (policy, receiver) -> failing(policy).dropFailed(receiver).count()),
                Named.of("recover", (policy, receiver) -> failing(policy).recover(failure -> {
                    receiver.accept(failure);
                    return 0;
                }).count()),
                Named.of("an unordered stage", (policy, receiver) ->
                        Pipeline.of(7).parallelUnordered(policy, _ -> noStock()).dropFailed(receiver).count()),
                Named.of("an optional part", (policy, receiver) -> policy.parts(parts -> {
                    receiver.accept(failureOf(parts.optional("stock", () -> {
                        throw new SlowFailure();
                    }).outcome()));
                    return 0;
                })),
                Named.of("an executor's future", (policy, receiver) -> {
                    try (ExecutorService executor = policy.executor()) {
                        Throwable thrown = catchThrowable(executor.submit(DeliveredFailureNoteTest::noStock)::get);
                        receiver.accept(Objects.requireNonNull(thrown.getCause()));
                    }
                }));
    }

    @ParameterizedTest
    @MethodSource("deliveries")
    void P2_a_failure_has_its_note_when_it_is_delivered(Delivery delivery) {
        Simulation.inManySchedules(simulation -> {
            List<String> notes = new ArrayList<>();

            delivery.run(slowlyNamed(simulation), failure ->
                    Arrays.stream(failure.getSuppressed()).map(Throwable::getMessage).forEach(notes::add));

            assertThat(notes).singleElement().asString().contains("task 0");
        });
    }

    @Test
    void P3_a_slow_naming_function_does_not_delay_the_cancellation_that_a_failure_causes() {
        Simulation.inManySchedules(simulation -> {
            assertThatThrownBy(() -> slowlyNamed(simulation).tolerating(0).outcomes(List.of(1, 60), seconds -> {
                try {
                    Simulation.sleep(seconds);
                } finally {
                    simulation.note("task " + seconds);
                }
                return noStock();
            })).hasMessage("no stock");

            assertThat(simulation.notes()).containsExactly("task 1 at 1", "task 60 at 1");
        });
    }

    private static FanOut slowlyNamed(Simulation simulation) {
        return FanOut.limit(2).withTaskNames(_ -> {
            simulation.sleepUninterruptibly(1);
            return "order";
        });
    }

    private static Pipeline<Integer> failing(FanOut policy) {
        return Pipeline.of(7).parallel(policy, _ -> noStock());
    }

    private static Integer noStock() {
        throw new IllegalStateException("no stock");
    }

    private static Throwable failureOf(Outcome<?> outcome) {
        return ((Outcome.Failure<?>) outcome).exception();
    }
}
