package dev.braid.observe;

import static java.util.stream.Collectors.collectingAndThen;
import static java.util.stream.Collectors.toList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Observer.End;
import dev.braid.Observer.Summary;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collector;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that observers see a run as failed if its collector's finisher throws or its input cannot be closed. */
class FailureAfterTasksTest {

    private final IllegalStateException failure = new IllegalStateException("cannot flush");
    private final List<Summary> summaries = new CopyOnWriteArrayList<>();
    private final FanOut policy = FanOut.limit(2).withObserver(new Observer() {
        @Override
        public void runEnded(Run run, Summary summary) {
            summaries.add(summary);
        }
    });

    interface Call {
        void run(FanOut policy, RuntimeException failure) throws Exception;
    }

    private static Stream<Integer> failingToClose(RuntimeException failure) {
        return Stream.of(1, 2, 3).onClose(() -> {
            throw failure;
        });
    }

    private static Collector<Integer, ?, Object> failingToFinish(RuntimeException failure) {
        return collectingAndThen(toList(), _ -> {
            throw failure;
        });
    }

    static Stream<Named<Call>> calls() {
        return Stream.of(
                Named.of("finisher", (policy, failure) -> policy.collect(List.of(1, 2, 3), task -> task, failingToFinish(failure))),
                Named.of("input of map", (policy, failure) -> policy.map(failingToClose(failure), task -> task)),
                Named.of("input of a race", (policy, failure) -> policy.firstSuccess(failingToClose(failure), task -> task)),
                Named.of("input of a stream", (policy, failure) -> policy.stream(failingToClose(failure), task -> task).forEach(_ -> {})),
                Named.of("input of a stream that is closed early", (policy, failure) -> {
                    try (Stream<Integer> results = policy.stream(failingToClose(failure), task -> task)) {
                        assertThat(results.findFirst()).isPresent();
                    }
                }),
                Named.of("finisher of a pipeline", (policy, failure) -> Pipeline.of(1).under(policy).collect(failingToFinish(failure))),
                Named.of("input of a pipeline", (policy, failure) -> Pipeline.from(failingToClose(failure)).under(policy).count()));
    }

    @ParameterizedTest
    @MethodSource("calls")
    void the_run_is_reported_exactly_once_as_a_failed_run(Call call) {
        assertThatThrownBy(() -> call.run(policy, failure)).isSameAs(failure);

        assertThat(summaries).singleElement().satisfies(summary -> {
            assertThat(summary.end()).isEqualTo(End.FAILED);
            assertThat(summary.cause()).containsSame(failure);
        });
    }

    @Test
    void a_failure_to_close_the_input_does_not_replace_a_task_failure() {
        var first = new IOException("no route");

        assertThatThrownBy(() -> policy.forEach(failingToClose(failure), _ -> {
                    throw first;
                }))
                .isSameAs(first);

        assertThat(summaries).singleElement().satisfies(summary -> assertThat(summary.cause()).containsSame(first));
    }
}
