package dev.braid.pipeline;

import static dev.braid.support.Simulation.inFewSchedules;
import static java.time.Duration.ofDays;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Named.named;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.support.Simulation;
import java.io.StringWriter;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** No option that was passed to {@code under} is dropped silently. */
class SeveralPoliciesTest {

    private static final FanOut PLAIN = FanOut.unlimited();
    private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "default");
    private static final ScopedValue<String> USER = ScopedValue.newInstance();

    private static final Propagator HANDWRITTEN = () -> Propagator.Snapshot.NOTHING;

    static Stream<Named<UnaryOperator<FanOut>>> bindingOptions() {
        return Stream.of(
                named("withTimeout", policy -> policy.withTimeout(ofDays(1))),
                named("withDeadline", policy -> policy.withDeadline(Instant.parse("2100-01-01T00:00:00Z"))),
                named("withMargin", policy -> policy.withMargin(ofSeconds(1))),
                named("withBaseContext", policy -> policy.withBaseContext(Context::current)),
                named("withPropagator", policy -> policy.withPropagator(HANDWRITTEN)),
                named("withoutInterrupts", FanOut::withoutInterrupts),
                named("withCleanUpTime", policy -> policy.withCleanUpTime(ofSeconds(2))),
                named("closingDiscarded", FanOut::closingDiscarded));
    }

    static Stream<Named<UnaryOperator<FanOut>>> otherOptions() {
        return Stream.of(
                named("withName", policy -> policy.withName("export")),
                named("withTaskNames", policy -> policy.withTaskNames(Objects::toString)),
                named("withGrace", policy -> policy.withGrace(ofSeconds(2))),
                named("threadPerTask", FanOut::threadPerTask),
                named("forComputing", FanOut::forComputing),
                named("withObserver", policy -> policy.withObserver(new Observer() {})));
    }

    @ParameterizedTest
    @MethodSource({"bindingOptions", "otherOptions"})
    void a_second_policy_keeps_the_options_of_the_first_and_repeats_none(UnaryOperator<FanOut> option) {
        FanOut first = option.apply(PLAIN);

        assertThat(Pipeline.of(1).under(first).under(PLAIN).policy()).isEqualTo(first);
        assertThat(Pipeline.of(1).under(first).under(first).policy()).isEqualTo(first);
    }

    @Test
    void the_later_policy_wins_where_both_set_an_option() {
        FanOut first = PLAIN.withName("first").withTimeout(ofSeconds(1)).withGrace(ofSeconds(1)).withCleanUpTime(ofSeconds(1));
        FanOut later = PLAIN.withName("later").withTimeout(ofSeconds(5)).withGrace(ofSeconds(5)).withCleanUpTime(ofSeconds(5));

        assertThat(Pipeline.of(1).under(first).under(later).policy()).isEqualTo(later);
    }

    @Test
    void P11_a_later_timeout_keeps_the_earlier_propagator() throws Exception {
        TENANT.set("acme");
        try {
            Pipeline<String> tenants = Pipeline.of(1).map(_ -> TENANT.get()).under(PLAIN.withPropagator(Propagator.of(TENANT)));

            assertThat(tenants.under(PLAIN.withTimeout(ofDays(1))).toList()).containsExactly("acme");
        } finally {
            TENANT.remove();
        }
    }

    /** Returns the ways to run a part that has a policy inside another pipeline. */
    private static List<Pipeline<?>> around(UnaryOperator<FanOut> option) {
        Pipeline<Integer> outer = Pipeline.of(1);
        Pipeline<Integer> part = Pipeline.of(2).buffer(1).named("part").under(option);
        return List.of(
                outer.concat(part),
                outer.merge(part),
                outer.zip(part, Integer::sum),
                outer.interleave(part),
                outer.mergeSorted(Integer::compare, part),
                outer.flatMap(_ -> part).dropFailed(_ -> {}),
                Pipeline.using(StringWriter::new, _ -> part),
                outer.balance(1, branch -> branch.under(option)),
                outer.groupBy(key -> key, 1, (_, group) -> group.under(option)).dropFailed(_ -> {}));
    }

    @ParameterizedTest
    @MethodSource("bindingOptions")
    void a_part_is_rejected_unless_the_outermost_policy_has_its_option(UnaryOperator<FanOut> option) throws Exception {
        for (Pipeline<?> pipeline : around(option)) {
            assertThatThrownBy(pipeline::count, "%s", pipeline)
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessageContaining("call under on the outermost pipeline");
            assertThat(pipeline.under(option).count()).isPositive();
        }
    }

    @Test
    void an_inner_part_is_rejected_if_the_value_that_it_copies_has_not_left_the_caller() throws Exception {
        for (FanOut copying : List.of(PLAIN.withPropagator(Propagator.of(TENANT)), PLAIN.withScopedValues(USER))) {
            Pipeline<Integer> pipeline = Pipeline.of(1).flatMap(_ -> Pipeline.of(2).under(copying));

            assertThatThrownBy(pipeline::count).hasMessageContaining("call under on the outermost pipeline");
            assertThat(pipeline.parallel(copying, n -> n).count()).isOne();
            assertThat(copying.call(pipeline::count)).isOne();
        }
    }

    @ParameterizedTest
    @MethodSource("otherOptions")
    void an_option_of_a_part_that_changes_no_result_is_ignored(UnaryOperator<FanOut> option) throws Exception {
        for (Pipeline<?> pipeline : around(option)) {
            assertThat(pipeline.count()).isPositive();
        }
    }

    @Test
    void a_shorter_timeout_of_the_whole_pipeline_covers_a_part() throws Exception {
        Pipeline<Integer> both = Pipeline.of(1).concat(Pipeline.of(2).under(PLAIN.withTimeout(ofDays(2))));

        assertThat(both.under(PLAIN.withTimeout(ofDays(1))).count()).isEqualTo(2);
        assertThatThrownBy(both.under(PLAIN.withTimeout(ofDays(3)))::count).hasMessageContaining("withTimeout");
    }

    @Test
    void a_later_timeout_also_replaces_the_one_that_branches_and_equal_parts_were_built_under() throws Exception {
        FanOut base = PLAIN.withTimeout(ofDays(1));
        Pipeline<Integer> one = Pipeline.of(1).under(base);

        assertThat(one.concat(one)
                        .groupBy(key -> key, 1, (_, group) -> Pipeline.using(StringWriter::new, _ -> group))
                        .under(PLAIN.withTimeout(ofDays(2)))
                        .count())
                .isEqualTo(2);
    }

    @Test
    void a_deadline_still_applies_after_a_later_timeout() {
        inFewSchedules(_ -> {
            FanOut soon = PLAIN.withDeadline(Context.current().withTimeout(ofSeconds(1)).deadline().orElseThrow());

            assertThatThrownBy(Pipeline.of(9).peek(Simulation::sleep).under(soon).under(PLAIN.withTimeout(ofSeconds(20)))::count)
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageNotContaining("20 s");
        });
    }
}
