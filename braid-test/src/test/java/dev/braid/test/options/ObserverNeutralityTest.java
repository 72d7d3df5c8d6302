package dev.braid.test.options;

import static dev.braid.test.options.Trial.ITEMS;
import static dev.braid.test.options.Trial.receive;
import static dev.braid.test.options.Trial.recordCall;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Permits;
import dev.braid.Retry;
import dev.braid.RetryBudget;
import dev.braid.TaskFunction;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.options.Trial.Item;
import dev.braid.test.options.Trial.Result;
import dev.braid.test.options.Trial.Workload;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs every form with every option, with and without an observer, and compares the results and the calls to user code. */
class ObserverNeutralityTest {

    private static final Observer OBSERVER = new Observer() {};

    /**
     * The only result that the retry rule accepts. The first attempt of task 2 returns this result; all other tasks exhaust their retries.
     */
    private static final Result ACCEPTED = new Result(21);

    private static final Retry RETRY = retry(1).returningLastResult();

    /** The options whose standard scenarios are skipped here, because those scenarios already include an observer. */
    private static final Set<String> OBSERVED = Set.of("withObserver", "withTaskNames", "withGrace");

    private static final List<OptionScenario> MORE_PROBES = List.of(
            probe("withTaskNames", policy -> policy.withTaskNames(Item::number)),
            probe("withGrace", policy -> policy.withTimeout(ofSeconds(2)).withGrace(ofSeconds(1))),
            probe("an expiring task timeout", policy -> policy.withTaskTimeout(ofSeconds(1))),
            probe("adaptive permits", policy -> policy.withPermits(Permits.adaptive(4, 8))),
            probe("no retries", policy -> policy.withRetry(retry(0).returningLastResult())),
            probe("failing exhaustion", policy -> policy.withRetry(retry(1))),
            probe("tolerated exhaustion", policy -> policy.toleratingAll().withRetry(retry(1))),
            probe("a spent budget", policy -> policy.toleratingAll()
                    .withRetry(retry(2).returningLastResult().within(RetryBudget.of(0, 2)))),
            probe("a backoff past the deadline", policy -> policy.withTimeout(ofSeconds(2)).withRetry(RETRY.backoff(ofMillis(1_700)))));

    private static final List<Form> MORE_FORMS = List.of(
            new Form("parallelUnordered", policy -> receive(Pipeline.from(ITEMS).parallelUnordered(policy, Item::call).toList())),
            new Form("parallelPer", policy -> receive(Pipeline.from(ITEMS).parallelPer(Item::number, policy, Item::call).toList())));

    private static Retry retry(int times) {
        return Retry.times(times)
                .on(failure -> {
                    recordCall("on " + failure);
                    return true;
                })
                .onResult(result -> {
                    recordCall("onResult " + result);
                    return !ACCEPTED.equals(result);
                })
                .delayFrom(Result.class, result -> {
                    recordCall("delayFrom " + result);
                    return Optional.empty();
                })
                .onRetry((_, outcome, _) -> recordCall("onRetry " + outcome));
    }

    private static OptionScenario probe(String name, TaskFunction<FanOut, FanOut, Exception> setOption) {
        return new OptionScenario(name, Workload.FLAKY, FanOut.unlimited(), setOption);
    }

    /**
     * Builds the scenario's policy and then adds the retry rule and the discard action. The scenarios in {@link #MORE_PROBES} keep their
     * own retry rule, and the scenarios for the discard options keep their own action.
     */
    private static FanOut policy(OptionScenario probe) throws Exception {
        FanOut policy = probe.setOption().apply(probe.base().withRetry(RETRY));
        FanOut retrying = MORE_PROBES.contains(probe) ? policy : policy.withRetry(RETRY);
        return probe.option().endsWith("Discarded") ? retrying : retrying.closingDiscarded(Result.class, Result::close);
    }

    static Stream<OptionScenario> probes() {
        return Stream.concat(OptionScenario.ALL.stream().filter(probe -> !OBSERVED.contains(probe.option())), MORE_PROBES.stream());
    }

    static Stream<Arguments> cells() {
        return probes().flatMap(probe -> Stream.concat(Form.ALL.stream(), MORE_FORMS.stream()).map(form -> Arguments.of(probe, form)));
    }

    @ParameterizedTest(name = "{0} in {1}")
    @MethodSource("cells")
    void an_observer_changes_neither_the_calls_to_user_code_nor_the_result(OptionScenario probe, Form form) throws Exception {
        List<String> without = Trial.callsOf(form, probe, () -> policy(probe));
        List<String> with = Trial.callsOf(form, probe, () -> policy(probe).withObserver(OBSERVER));

        assertThat(with).isNotEmpty().containsExactlyElementsOf(without);
    }

    @ParameterizedTest
    @MethodSource("probes")
    void observing_a_pipeline_does_not_affect_a_stage_that_has_no_observer_of_its_own(OptionScenario probe) throws Exception {
        List<String> without = Trial.callsOf(stageUnder(FanOut.unlimited()), probe, () -> policy(probe));
        List<String> with = Trial.callsOf(stageUnder(FanOut.unlimited().withObserver(OBSERVER)), probe, () -> policy(probe));

        assertThat(with).isNotEmpty().containsExactlyElementsOf(without);
    }

    private static Form stageUnder(FanOut outer) {
        return new Form("parallel", policy -> receive(Pipeline.from(ITEMS).parallel(policy, Item::call).under(outer).toList()));
    }
}
