package dev.braid.test;

import static dev.braid.test.BraidAssertions.assertRecorded;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.TaskTimeoutException;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/** Tests {@link Pipeline#forEachOnCaller} in virtual time, so that leaked threads and timers are detected as well. */
class OnCallerInVirtualTimeTest {

    private static final FanOut IMPORT = FanOut.unlimited().withName("import");

    private static Pipeline<Integer> fetched() {
        return Pipeline.of(1, 2, 3, 4).parallel(FanOut.limit(2), row -> {
            Context.sleep(ofMinutes(10));
            return row;
        });
    }

    private static void awaitInterrupt() throws InterruptedException {
        new CountDownLatch(1).await();
    }

    @VirtualTimeTest(schedules = 20)
    void the_caller_consumes_results_while_a_stage_fetches_the_next_ones() throws Exception {
        Thread caller = Thread.currentThread();
        List<String> stored = new ArrayList<>();

        fetched().under(IMPORT.withTimeout(ofHours(1))).forEachOnCaller(row -> {
            assertThat(Thread.currentThread()).isSameAs(caller);
            Context.sleep(ofMinutes(1));
            stored.add(row + " at " + VirtualTime.elapsed().toMinutes());
        });

        assertThat(stored).containsExactly("1 at 11", "2 at 12", "3 at 21", "4 at 22");
    }

    @VirtualTimeTest(schedules = 20)
    void a_deadline_interrupts_the_consumer_and_produces_the_same_message_as_with_forEach() {
        Pipeline<Integer> rows = Pipeline.of(1, 2).under(IMPORT.withTimeout(ofHours(1)));

        Throwable thrown = catchThrowable(() -> rows.forEachOnCaller(_ -> awaitInterrupt()));

        assertThat(VirtualTime.elapsed()).isEqualTo(ofHours(1));
        assertThat(Thread.interrupted()).isFalse();
        assertThat(thrown)
                .isInstanceOf(DeadlineExceededException.class)
                .hasMessage(catchThrowable(() -> rows.forEach(_ -> awaitInterrupt())).getMessage());
    }

    @VirtualTimeTest(schedules = 20)
    void the_timeout_of_the_calling_task_cancels_the_consumer_and_the_stages() {
        assertThatThrownBy(() -> IMPORT.withTaskTimeout(ofMinutes(15)).run(() -> fetched().forEachOnCaller(_ -> awaitInterrupt())))
                .isInstanceOf(TaskTimeoutException.class);

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(15));
    }

    @VirtualTimeTest(schedules = 20)
    void a_failure_of_the_consumer_cancels_the_stages_at_once() {
        var failure = new IllegalStateException("disk full");

        assertThatThrownBy(() -> fetched().forEachOnCaller(_ -> {
            throw failure;
        })).isSameAs(failure);

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMinutes(10));
    }

    @VirtualTimeTest(schedules = 20)
    void the_pipeline_is_recorded_as_one_task() throws Exception {
        var observer = new RecordingObserver();

        Pipeline.of(1, 2).under(IMPORT.withObserver(observer)).forEachOnCaller(_ -> Context.sleep(ofMinutes(1)));

        assertRecorded(observer).started(1).allEnded().outcomes().allSucceeded();
    }
}
