package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.after;
import static dev.braid.test.drain.Batch.numbers;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.LogLines;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.stream.Stream;

/** What is logged if a drain still waits after the grace period. */
class SlowDrainLogTest {

    private static final FanOut TWO = FanOut.limit(2).withName("pay").withTaskNames(String::valueOf);

    private static List<String> logOf(Batch batch, TaskRunnable<Exception> calls) {
        return LogLines.record(() -> {
            var _ = catchThrowable(() -> batch.drain(calls));
        });
    }

    @VirtualTimeTest(schedules = 5)
    void each_running_task_is_logged_once_with_its_element_and_location() {
        var batch = new Batch();

        assertThat(logOf(batch, () -> TWO.withGrace(ofSeconds(2)).forEach(List.of(7, 8, 9), batch::work)))
                .hasSize(2)
                .anyMatch(line -> line.startsWith("the drain has waited 2 s for task pay/0 (7), in "))
                .anyMatch(line -> line.startsWith("the drain has waited 2 s for task pay/1 (8), in "));
    }

    @VirtualTimeTest(schedules = 5)
    void a_task_in_its_backoff_is_logged_as_waiting_to_retry() {
        var batch = new Batch();

        assertThat(logOf(batch, () -> TWO.withRetry(Retry.times(1).backoff(ofSeconds(60))).forEach(List.of(1), batch::failAtOne)))
                .containsExactly("the drain has waited 5 s for task pay/0 (1), waiting to retry");
    }

    @VirtualTimeTest(schedules = 5)
    void a_drain_that_finishes_or_is_cancelled_in_time_logs_nothing() {
        var patient = new Batch();
        var cancelled = new Batch();

        assertThat(logOf(patient, () -> TWO.withGrace(ofSeconds(30)).forEach(numbers(9), patient::work))).isEmpty();
        after(ofSeconds(3), cancelled.context::cancel);
        assertThat(logOf(cancelled, () -> TWO.forEach(numbers(9), cancelled::work))).isEmpty();
    }

    @VirtualTimeTest(schedules = 5)
    void a_fork_whose_receiver_has_left_is_logged() {
        var batch = new Batch();
        Channel<Integer> channel = Channel.rendezvous();
        after(ofSeconds(60), batch.context::cancel);

        assertThat(logOf(batch, () -> TWO.scopeRun(scope -> scope.forkRun(() -> channel.send(1)))))
                .singleElement().asString().contains("task pay/0", "dev.braid.channel.");
    }

    @VirtualTimeTest(schedules = 5)
    void a_pipeline_logs_the_tasks_of_its_first_and_later_stages() {
        var first = new Batch();
        var later = new Batch();

        assertThat(logOf(first, () -> Pipeline.of(7).parallel(TWO, first::work).count()))
                .singleElement().asString().contains("task pay/0 (7)");
        assertThat(logOf(later, () -> Pipeline.of(7).parallel(FanOut.limit(2), n -> n).forEach(TWO, later::work)))
                .singleElement().asString().contains("task pay/0 (7)");
    }

    @VirtualTimeTest(schedules = 5)
    void a_pipeline_logs_a_source_or_sink_that_it_waits_for() {
        var source = new Batch();
        var sink = new Batch();
        var caller = new Batch();
        Pipeline<Integer> slow = Pipeline.from(Stream.of(7)).map(source::work).buffer(2);

        for (List<String> lines : List.of(
                logOf(source, () -> slow.parallel(TWO, n -> n).count()),
                logOf(sink, () -> Pipeline.of(7).forEach(sink::work)),
                logOf(caller, () -> Pipeline.of(7).forEachOnCaller(caller::work)))) {
            assertThat(lines).singleElement().asString().startsWith("the drain has waited 5 s for a source, sequential stage or sink of ");
        }
    }
}
