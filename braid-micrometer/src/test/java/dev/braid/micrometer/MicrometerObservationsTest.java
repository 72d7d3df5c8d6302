package dev.braid.micrometer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Permits;
import dev.braid.RetriesExhaustedException;
import dev.braid.Retry;
import dev.braid.pipeline.Pipeline;
import io.micrometer.common.KeyValue;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.micrometer.observation.Observation;
import io.micrometer.observation.Observation.Context;
import io.micrometer.observation.ObservationHandler;
import io.micrometer.observation.ObservationRegistry;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a tracer that listens to observations learns of runs and tasks. */
class MicrometerObservationsTest {

    private final List<Context> ended = new CopyOnWriteArrayList<>();
    private final ObservationRegistry registry = ObservationRegistry.create();
    private final MicrometerObservations observations = new MicrometerObservations(registry);
    private final FanOut crawl = FanOut.limit(2).withName("crawl").withObserver(observations);

    MicrometerObservationsTest() {
        registry.observationConfig().observationHandler(new ObservationHandler<>() {
            @Override
            public void onStop(Context context) {
                ended.add(context);
            }

            @Override
            public boolean supportsContext(Context context) {
                return true;
            }
        });
    }

    private List<Context> named(String contextualName) {
        return ended.stream().filter(context -> contextualName.equals(context.getContextualName())).toList();
    }

    private static @Nullable Object parentOf(Context context) {
        return context.getParentObservation() == null ? null : context.getParentObservation().getContextView();
    }

    private static List<String> values(Context context) {
        return context.getAllKeyValues().stream().map(KeyValue::getValue).toList();
    }

    private void observeChild(String name) {
        Observation.start(name, registry).contextualName(name).stop();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void observations_nest_as_caller_run_task_and_function(boolean withRetry) throws InterruptedException {
        FanOut policy = withRetry ? crawl.withRetry(Retry.times(1)) : crawl;
        Observation caller = Observation.start("caller", registry);

        caller.observeChecked(() -> policy.outcomes(List.of(1, 2, 3), _ -> {
            observeChild("fetch");
            return 1;
        }));

        Context run = named("crawl").getFirst();
        assertThat(parentOf(run)).isSameAs(caller.getContext());
        assertThat(named("crawl task")).hasSize(3).allSatisfy(task -> assertThat(parentOf(task)).isSameAs(run));
        assertThat(named("fetch")).hasSize(3).allSatisfy(fetch -> assertThat(named("crawl task")).contains((Context) Objects.requireNonNull(parentOf(fetch))));
    }

    @Test
    void exhausted_retries_are_an_error_of_their_task_only() throws InterruptedException {
        Retry polling = Retry.times(1).onResult(_ -> true).returningLastResult();

        crawl.withPermits(Permits.adaptive(1, 2)).withRetry(polling).map(List.of(503), status -> status);

        assertThat(named("crawl task").getFirst().getError()).isInstanceOf(RetriesExhaustedException.class);
        assertThat(named("crawl").getFirst().getError()).isNull();
    }

    @Test
    void the_failed_elements_of_a_pipeline_are_counted_by_stage() throws InterruptedException {
        Pipeline.of("1", "two", "three").map(Integer::valueOf).named("parse").dropFailed(_ -> {}).under(crawl).count();

        assertThat(named("crawl").getFirst().getAllKeyValues()).contains(KeyValue.of("braid.stage.failures.parse", "2"));
    }

    @Test
    void a_failure_is_an_error_of_its_task_and_of_the_run_that_it_ended() {
        var failure = new IOException("no page");

        assertThatThrownBy(() -> crawl.map(List.of(1), _ -> {
            throw failure;
        }));

        assertThat(named("crawl task").getFirst().getError()).isSameAs(failure);
        assertThat(values(named("crawl task").getFirst())).containsExactlyInAnyOrder("crawl", "failure", "1", "0", "java.io.IOException");
        assertThat(named("crawl").getFirst().getError()).isSameAs(failure);
        assertThat(values(named("crawl").getFirst()))
                .containsExactlyInAnyOrder("crawl", "failed", "2", "0", "1", "0", "java.io.IOException");
    }

    @Test
    void a_tolerated_failure_is_none_of_the_run() throws InterruptedException {
        List<Outcome<Integer>> outcomes = crawl.outcomes(List.of(1), _ -> {
            throw new IOException("no page");
        });

        assertThat(outcomes).hasSize(1);
        assertThat(named("crawl").getFirst().getError()).isNull();
    }

    @Test
    void tasks_beyond_the_number_belong_to_the_run() throws InterruptedException {
        FanOut policy = FanOut.limit(2).withName("crawl").withObserver(observations.withObservedTasks(2));

        policy.forEach(IntStream.range(0, 5).boxed().toList(), _ -> observeChild("fetch"));

        assertThat(named("crawl task")).hasSize(2);
        assertThat(named("fetch")).filteredOn(fetch -> parentOf(fetch) == named("crawl").getFirst()).hasSize(3);
    }

    @Test
    void a_pipelines_stages_are_below_its_caller() throws InterruptedException {
        Observation caller = Observation.start("caller", registry);

        caller.observeChecked(() -> Pipeline.of("a", "b").parallel(crawl, String::length).toList());

        assertThat(named("crawl")).hasSize(1).allSatisfy(run -> assertThat(parentOf(run)).isSameAs(caller.getContext()));
    }

    @Test
    void a_negative_number_of_tasks_is_rejected() {
        assertThatThrownBy(() -> observations.withObservedTasks(-1))
                .hasMessage("MicrometerObservations.withObservedTasks(-1): the count must be at least 0");
    }

    @Test
    void spans_and_metrics_take_their_error_type_from_the_first_observer_that_has_one() {
        record Classifier(Supplier<String> type) implements Observer {
            @Override
            public Optional<String> errorType(Throwable failure) {
                return Optional.of(type.get());
            }
        }
        var meters = new SimpleMeterRegistry();
        FanOut policy = crawl.withObserver(new MicrometerMetrics(meters))
                .withObserver(new Classifier(() -> {
                    throw new IllegalStateException("broken");
                }))
                .withObserver(new Classifier(() -> "syntax"))
                .withObserver(new Classifier(() -> "other"));

        assertThatThrownBy(() -> policy.map(List.of("x"), Integer::parseInt)).isInstanceOf(NumberFormatException.class);

        assertThat(ended).hasSize(2).allSatisfy(span -> assertThat(span.getAllKeyValues()).contains(KeyValue.of("error.type", "syntax")));
        assertThat(meters.get("braid.task.duration").tag("error.type", "syntax").timer().count()).isOne();
    }
}
