package dev.braid.pipeline;

import static dev.braid.support.Blocking.untilCancelled;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.FanOutException;
import dev.braid.support.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * Tests {@code Pipeline.using}, which opens a resource for each run and always closes it. {@link PipelineTerminationSpecTest} covers more
 * ways in which a run can terminate.
 */
class UsingTest {

    private final List<String> events = Collections.synchronizedList(new ArrayList<>());

    private Pipeline<Integer> named(String name, Pipeline<Integer> elements) {
        return Pipeline.<AutoCloseable, Integer>using(
                () -> {
                    events.add("open " + name);
                    return () -> events.add("close " + name);
                },
                _ -> elements);
    }

    @Test
    void building_a_pipeline_opens_nothing() {
        assertThat(named("a", Pipeline.of(1)).map(element -> element)).isNotNull();

        assertThat(events).isEmpty();
    }

    @Test
    void each_run_closes_its_resource_after_the_last_element() throws Exception {
        Pipeline<Integer> pipeline = named("a", Pipeline.of(1, 2));

        pipeline.forEach(element -> events.add("element " + element));
        pipeline.count();

        assertThat(events).containsExactly("open a", "element 1", "element 2", "close a", "open a", "close a");
    }

    @Test
    void nested_resources_are_closed_from_the_inside_out() throws Exception {
        Pipeline<Integer> pipeline = named("a", named("b", Pipeline.of(1, 2)));

        pipeline.first();

        assertThat(events).containsExactly("open a", "open b", "close b", "close a");
    }

    @Test
    void consecutive_resources_are_opened_one_at_a_time() throws Exception {
        named("a", Pipeline.of(1)).concat(named("b", Pipeline.of(2))).count();
        Pipeline.of("c", "d").flatMap(name -> named(name, Pipeline.of(3))).count();

        assertThat(events)
                .containsExactly("open a", "close a", "open b", "close b", "open c", "close c", "open d", "close d");
    }

    @Test
    void a_resource_that_could_not_be_opened_is_not_closed() {
        var failure = new IOException("disk on fire");
        Pipeline<Integer> pipeline = Pipeline.using(
                () -> {
                    throw failure;
                },
                _ -> Pipeline.of(1),
                _ -> events.add("close"));

        assertThatThrownBy(pipeline::count).isInstanceOf(FanOutException.class).hasCause(failure);

        assertThat(events).isEmpty();
    }

    @Test
    void a_resource_is_closed_if_the_function_that_creates_its_pipeline_throws() {
        Pipeline<Integer> pipeline = Pipeline.using(
                () -> "opened",
                _ -> {
                    throw new IllegalStateException("disk on fire");
                },
                opened -> events.add("close " + opened));

        assertThatThrownBy(pipeline::count).isInstanceOf(IllegalStateException.class);

        assertThat(events).containsExactly("close opened");
    }

    @Test
    void a_failure_to_close_does_not_keep_other_resources_open() {
        Pipeline<Integer> inner = Pipeline.using(() -> "inner", _ -> Pipeline.of(1), _ -> {
            throw new IOException("door stuck");
        });

        Throwable thrown = catchThrowable(() -> named("a", inner).zip(named("b", Pipeline.of(2)), Integer::sum).first());

        assertThat(thrown).isInstanceOf(FanOutException.class).hasCauseInstanceOf(IOException.class);
        assertThat(events).containsExactlyInAnyOrder("open a", "open b", "close a", "close b");
    }

    @Test
    void a_failure_to_close_is_suppressed_in_an_earlier_failure() {
        var failure = new IllegalStateException("disk on fire");
        var stuck = new IllegalArgumentException("door stuck");
        Pipeline<Integer> pipeline = Pipeline.using(() -> "it", _ -> Pipeline.of(1), _ -> {
            throw stuck;
        });

        assertThatThrownBy(() -> pipeline.forEach(_ -> {
            throw failure;
        })).isSameAs(failure);

        assertThat(failure.getSuppressed()).contains(stuck);
    }

    @Test
    void P5_cancellation_does_not_interrupt_the_close_action() {
        Simulation.inManySchedules(simulation -> {
            Pipeline<Integer> pipeline = Pipeline.<String, Integer>using(
                    () -> "it",
                    _ -> Pipeline.unfold(0, _ -> {
                        untilCancelled();
                        return Optional.empty();
                    }),
                    _ -> {
                        Simulation.sleep(5);
                        simulation.note("closed");
                        assertThat(Context.current().isCancelled()).isFalse();
                    });

            Throwable thrown = catchThrowable(
                    () -> pipeline.under(FanOut.unlimited().withTimeout(Duration.ofSeconds(10))).count());

            assertThat(simulation.notes()).containsExactly("closed at 15");
            assertThat(thrown).isInstanceOf(dev.braid.DeadlineExceededException.class);
        });
    }
}
