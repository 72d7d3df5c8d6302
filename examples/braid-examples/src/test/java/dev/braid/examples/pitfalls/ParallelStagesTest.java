package dev.braid.examples.pitfalls;

import static java.time.Duration.ofSeconds;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Rate;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.InVirtualTime;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests where a parallel stage differs from a loop or a plain fan-out, and that each documented remedy works. */
@InVirtualTime
class ParallelStagesTest {

    private static final FanOut POLICY = FanOut.limit(4);

    @Test
    void a_busy_key_stalls_other_keys_unless_the_window_exceeds_its_backlog() throws Exception {
        assertThat(positionAfterBacklogOf30(POLICY)).isGreaterThan(15);
        assertThat(positionAfterBacklogOf30(POLICY.withWindow(31))).isLessThan(2);
    }

    @Test
    void a_shortened_pipeline_checks_a_number_of_failures_but_not_a_fraction() throws Exception {
        assertThat(mostlyFailing(POLICY.toleratingFraction(0.1)).take(20).count()).isEqualTo(20);
        assertThatThrownBy(mostlyFailing(POLICY.tolerating(60)).take(20)::count).hasRootCauseMessage("500");
    }

    @Test
    void a_source_failure_waits_for_running_tasks_unless_the_policy_reads_a_stream() {
        Pipeline<Integer> shards = Pipeline.generate(out -> {
            out.emit(1);
            Context.sleep(ofSeconds(1));
            throw new IOException("discovery failed");
        });

        assertThatThrownBy(() -> shards.forEach(POLICY, _ -> Context.sleep(ofSeconds(60)))).hasRootCauseMessage("discovery failed");
        assertThat(VirtualTime.elapsed().toSeconds()).isEqualTo(60);

        try (Stream<Integer> stream = shards.stream()) {
            assertThatThrownBy(() -> POLICY.forEach(stream, _ -> Context.sleep(ofSeconds(60)))).hasRootCauseMessage("discovery failed");
        }
        assertThat(VirtualTime.elapsed().toSeconds()).isEqualTo(61);
    }

    @Test
    void calls_behind_throttle_burst_after_a_stall_but_calls_with_a_rate_do_not() throws Exception {
        Pipeline<Long> ids = Pipeline.range(0, 25);

        assertThat(peakCallsPerSecond(ids.throttle(5, ofSeconds(1)), POLICY)).isGreaterThan(5);
        assertThat(peakCallsPerSecond(ids, POLICY.withRate(Rate.slidingWindow(5, ofSeconds(1))))).isEqualTo(5);
    }

    private static long peakCallsPerSecond(Pipeline<Long> ids, FanOut policy) throws InterruptedException {
        Duration recovery = VirtualTime.elapsed().plusSeconds(5);
        return Collections.max(ids.parallelPer(id -> id % 2, policy, _ -> {
            Duration start = VirtualTime.elapsed();
            Context.sleep(recovery.minus(start));
            return start;
        }).collect(groupingBy(Duration::toSeconds, counting())).values());
    }

    private static int positionAfterBacklogOf30(FanOut policy) throws InterruptedException {
        return Pipeline.range(0, 31).parallelPer(message -> message < 30, policy, message -> {
            Context.sleep(ofSeconds(1));
            return message;
        }).toList().indexOf(30L);
    }

    private static Pipeline<Long> mostlyFailing(FanOut policy) {
        return Pipeline.range(0, 600).parallel(policy, id -> {
            Context.sleep(ofSeconds(1));
            if (id % 20 != 0) {
                throw new IOException("500");
            }
            return id;
        });
    }
}
