package dev.braid.test.drain;

import static dev.braid.test.drain.Batch.numbers;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.TaskConsumer;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** How a loop of the user's own learns of a drain. */
class IsDrainingTest {

    private static void pollUntilDrained() throws InterruptedException {
        while (!Context.current().isDraining()) {
            FanOut.limit(16).forEach(List.<String>of(), IO::println); // an empty page
            Context.sleep(ofMillis(300));
        }
    }

    @VirtualTimeTest(schedules = 5)
    void an_idle_consumer_stops() throws Exception {
        new Batch().drain(IsDrainingTest::pollUntilDrained);

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(1_200));
    }

    @VirtualTimeTest(schedules = 5)
    void running_tasks_and_their_nested_calls_see_the_drain() throws Exception {
        FanOut timed = FanOut.limit(3).withTaskTimeout(ofHours(1));

        new Batch().drain(() -> timed.forEach(numbers(3), _ -> timed.run(IsDrainingTest::pollUntilDrained)));

        assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(1_200));
    }

    @VirtualTimeTest(schedules = 5)
    void a_failure_that_drains_a_call_or_a_pipeline_is_seen_by_its_tasks_but_not_by_its_caller() throws Exception {
        var batch = new Batch();
        FanOut draining = FanOut.limit(2).drainingOnFailure().withTimeout(ofSeconds(30));
        TaskConsumer<Integer, IOException> worker = element -> {
            if (element == 1) {
                batch.failAtOne(element);
            }
            pollUntilDrained();
        };

        batch.context.run(() -> {
            assertThatThrownBy(() -> draining.forEach(numbers(2), worker)).isSameAs(batch.quotaError);
            assertThatThrownBy(() -> Pipeline.of(0, 1).forEach(draining, worker)).cause().isSameAs(batch.quotaError);
            assertThatThrownBy(() -> Pipeline.of(0, 1).parallel(draining, batch::failAtOne).forEach(_ -> pollUntilDrained()))
                    .cause().isSameAs(batch.quotaError);
            assertThat(Context.current().isDraining()).isFalse();
        });

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(15));
    }

    @Test
    void a_drain_shows_in_descendants_but_not_in_ancestors_shields_or_detached_contexts() throws Exception {
        CancellableContext parent = Context.current().withCancel();
        CancellableContext drained = parent.withCancel();

        drained.drain();

        assertThat(drained.withTimeout(ofHours(1)).withCancel().isDraining()).isTrue();
        assertThat(List.of(parent, drained.call(Context::shielded), drained.call(Context::detached))).noneMatch(Context::isDraining);
    }
}
