package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static dev.braid.support.Simulation.sleep;
import static java.util.stream.Collectors.summingLong;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.support.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Flow;
import java.util.function.UnaryOperator;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Branches and groups must not emit a partial total when their input fails. A sink that stopped after receiving such a total would never
 * see the failure.
 */
class PartialTotalsTest {

    private static Pipeline<Long> amounts(String... lines) {
        return Pipeline.of(lines).map(Long::parseLong);
    }

    private static Pipeline<Long> total(Pipeline<Long> amounts) {
        return amounts.collecting(summingLong(amount -> amount));
    }

    private static Pipeline<Long> inOneGroup(Pipeline<Long> amounts, UnaryOperator<Pipeline<Long>> stages) {
        return amounts.groupBy(_ -> "all", 1, (_, group) -> stages.apply(group));
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> totals() {
        return Stream.of(
                named("broadcast", in -> in.broadcast(PartialTotalsTest::total, PartialTotalsTest::total)),
                named("partition", in -> in.partition(n -> n > 15, (a, b) -> total(a).zip(total(b).buffer(1), Long::sum))),
                named("balance", in -> in.balance(1, PartialTotalsTest::total)),
                named("groupBy", in -> inOneGroup(in, PartialTotalsTest::total)),
                named("after a parallel stage", in -> inOneGroup(in, group -> total(group.parallel(FanOut.limit(2), n -> n)))),
                named("around using", in -> inOneGroup(in, group -> total(Pipeline.using(() -> "file", _ -> group, _ -> {})))),
                named("a total of totals", in -> inOneGroup(in, group -> total(total(group)))),
                named("a branch in a group", in -> inOneGroup(in, group -> group.broadcast(PartialTotalsTest::total))),
                named("balance in a group", in -> inOneGroup(in, group -> group.balance(1, PartialTotalsTest::total))),
                named("a group in a branch", in -> in.broadcast(branch -> inOneGroup(branch, PartialTotalsTest::total))));
    }

    @ParameterizedTest
    @MethodSource("totals")
    void a_total_is_emitted_only_for_a_complete_input(UnaryOperator<Pipeline<Long>> totals) {
        inFewSchedules(_ -> {
            assertThat(totals.apply(amounts("10", "20", "40")).first()).contains(70L);
            assertThatThrownBy(() -> totals.apply(amounts("10", "20", "oops", "40")).first()).isInstanceOf(NumberFormatException.class);
        });
    }

    @Test
    void complete_totals_before_the_failure_are_still_emitted() {
        inFewSchedules(_ -> {
            List<Long> emitted = new ArrayList<>();

            assertThatThrownBy(() -> amounts("1", "2", "30", "oops")
                            .groupByEvicting(n -> n / 10, 1, (_, group) -> total(group.peek(_ -> sleep(1))))
                            .forEach(emitted::add))
                    .isInstanceOf(NumberFormatException.class);
            assertThatThrownBy(() -> inOneGroup(amounts("4", "oops"), group -> group.flatMap(n -> total(Pipeline.of(n, n))))
                            .forEach(emitted::add))
                    .isInstanceOf(NumberFormatException.class);

            assertThat(emitted).containsExactly(3L, 8L);
        });
    }

    @ParameterizedTest
    @MethodSource("totals")
    void a_failure_that_is_dropped_does_not_affect_a_later_total(UnaryOperator<Pipeline<Long>> totals) {
        inFewSchedules(_ -> {
            Pipeline<Long> perFile = Pipeline.of("oops", "5")
                    .flatMap(line -> totals.apply(Pipeline.from(Stream.of(line).map(Long::parseLong))).take(1))
                    .dropFailed(_ -> {});

            assertThat(total(perFile).toList()).containsExactly(5L);
        });
    }

    static Stream<Named<UnaryOperator<Pipeline<Long>>>> endings() {
        return Stream.of(
                named("collecting", PartialTotalsTest::total),
                named("a finisher", in -> in.gather(Gatherers.fold(() -> 0L, Long::sum))),
                named("a finisher that is pulled", in -> in.gather(Gatherers.fold(() -> 0L, Long::sum)).batch(1).map(List::getFirst)),
                named("a trailer", in -> in.drop(9).concat(Pipeline.of(30L))));
    }

    @ParameterizedTest
    @MethodSource("endings")
    void nothing_is_emitted_for_the_end_of_a_branch_or_group_whose_input_has_failed(UnaryOperator<Pipeline<Long>> ending) {
        List<UnaryOperator<Pipeline<Long>>> splitters =
                List.of(in -> inOneGroup(in, ending), in -> in.<Long>broadcast(ending), in -> in.balance(1, ending));
        inFewSchedules(_ -> {
            for (UnaryOperator<Pipeline<Long>> splitter : splitters) {
                List<Long> emitted = new ArrayList<>();

                assertThatThrownBy(() -> splitter.apply(amounts("10", "oops")).forEach(emitted::add))
                        .isInstanceOf(NumberFormatException.class);

                assertThat(emitted).isEmpty();
                assertThat(splitter.apply(amounts("10", "20")).toList()).containsExactly(30L);
            }
        });
    }

    /** Emits one element, cancels {@code context}, and then ends as if it were exhausted, without a pending interrupt. */
    private static Pipeline<Long> endingOnCancellation(CancellableContext context) {
        return Pipeline.unfold(true, isFirst -> {
            if (!isFirst) {
                context.cancel();
                boolean _ = Thread.interrupted();
            }
            return isFirst ? Optional.of(new Unfolded<>(10L, false)) : Optional.empty();
        });
    }

    @ParameterizedTest
    @MethodSource("endings")
    void nothing_is_emitted_for_the_end_of_a_source_that_cancellation_has_ended(UnaryOperator<Pipeline<Long>> ending) {
        inFewSchedules(_ -> {
            CancellableContext context = Context.current().withCancel();
            List<Long> emitted = new ArrayList<>();

            assertThatThrownBy(() -> context.run(() -> ending.apply(endingOnCancellation(context)).forEach(emitted::add)))
                    .isInstanceOf(CancelledException.class);

            assertThat(emitted).isEmpty();
        });
    }

    @Test
    void a_subscriber_gets_an_error_if_cancellation_has_ended_the_source() {
        inFewSchedules(_ -> {
            CancellableContext context = Context.current().withCancel();
            List<String> signals = new ArrayList<>();

            context.run(() -> endingOnCancellation(context).publisher().subscribe(new Flow.Subscriber<>() {
                @Override
                public void onSubscribe(Flow.Subscription subscription) {
                    subscription.request(9);
                }

                @Override
                public void onNext(Long amount) {}

                @Override
                public void onError(Throwable failure) {
                    signals.add("error");
                }

                @Override
                public void onComplete() {
                    signals.add("complete");
                }
            }));
            Simulation.awaitOthers();

            assertThat(signals).containsExactly("error");
        });
    }

    @Test
    void a_partial_batch_of_a_group_still_flows_after_a_failure() {
        inFewSchedules(_ -> {
            List<List<Long>> emitted = new ArrayList<>();

            assertThatThrownBy(() -> amounts("1", "2", "oops").groupBy(_ -> 0, 1, (_, group) -> group.batch(9)).forEach(emitted::add))
                    .isInstanceOf(NumberFormatException.class);

            assertThat(emitted).containsExactly(List.of(1L, 2L));
        });
    }
}
