package dev.braid.benchmarks.peer;

import static dev.braid.benchmarks.peer.Protections.FALLBACK;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofMinutes;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The benchmark never triggers the protections, so these tests check that both sides of each comparison really have them. */
class ProtectionsTest {

    private static final List<Integer> TASKS = List.of(0, 1, 2, 3, 4);

    private final Protections protections = new Protections(ofHours(1));

    @Test
    void a_hanging_call_times_out() {
        assertThat(new Protections(ofMillis(1)).timeout()).hasSize(2).allSatisfy(peer ->
                assertThatThrownBy(() -> peer.map(TASKS, _ -> hang())).extracting(thrown -> thrown.getClass().getSimpleName())
                        .isIn("DeadlineExceededException", "TimeoutException"));
    }

    @Test
    void a_failing_task_gets_three_attempts() {
        var peers = Stream.of(protections.retriesAndPermits(5), protections.retriesPermitsAndTaskTimeout(5, ofHours(1)));

        assertThat(peers.flatMap(List::stream)).hasSize(4).allSatisfy(peer -> {
            var attempts = new AtomicInteger();
            assertThatThrownBy(() -> peer.map(List.of(0), _ -> {
                attempts.incrementAndGet();
                return refuse();
            })).hasStackTraceContaining("connection refused");
            assertThat(attempts).hasValue(3);
        });
    }

    @Test
    void tasks_wait_for_scarce_permits() {
        assertThat(protections.retriesAndPermits(1)).hasSize(2).allSatisfy(peer -> {
            var running = new AtomicInteger();
            List<Integer> concurrency = peer.map(TASKS, _ -> {
                running.incrementAndGet();
                Thread.sleep(5); // simulates blocking work
                return running.getAndDecrement();
            });
            assertThat(concurrency).containsExactly(1, 1, 1, 1, 1);
        });
    }

    @Test
    void a_hanging_task_times_out() {
        assertThat(protections.retriesPermitsAndTaskTimeout(5, ofMillis(20))).hasSize(2).allSatisfy(peer ->
                assertThatThrownBy(() -> peer.map(List.of(0), _ -> hang())).satisfiesAnyOf(
                        thrown -> assertThat(thrown).hasStackTraceContaining("TaskTimeoutException"),
                        thrown -> assertThat(thrown).hasStackTraceContaining("TimeoutExceededException")));
    }

    @Test
    void a_hedge_answers_if_the_first_attempt_hangs() {
        assertThat(protections.hedge(ofMillis(1))).hasSize(2).allSatisfy(peer -> {
            var attempts = new AtomicInteger();
            assertThat(peer.map(List.of(7), task -> attempts.incrementAndGet() == 1 ? hang() : task)).containsExactly(7);
        });
    }

    @Test
    void only_optional_parts_have_a_fallback() {
        assertThat(protections.parts()).hasSize(2).allSatisfy(peer -> {
            assertThat(peer.map(TASKS, task -> task < 2 ? task : refuse())).containsExactly(0, 1, FALLBACK, FALLBACK, FALLBACK);
            assertThatThrownBy(() -> peer.map(TASKS, task -> task == 1 ? refuse() : task)).hasStackTraceContaining("connection refused");
        });
    }

    /** The wait is bounded, in case a peer's timeout fires before the task can be interrupted. */
    private static Integer hang() throws InterruptedException {
        Thread.sleep(ofMinutes(2));
        return 0;
    }

    private static Integer refuse() throws IOException {
        throw new IOException("connection refused");
    }
}
