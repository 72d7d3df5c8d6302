package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.Outcomes;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.channel.Channel;
import dev.braid.pipeline.Pipeline;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** Draining a call on a cluster. */
class ClusterDrainTest {

    // These are static, because members get a copy of the function.
    private static final List<Integer> STARTED = new CopyOnWriteArrayList<>();
    private static final List<Integer> FINISHED = new CopyOnWriteArrayList<>();

    private final List<Integer> unstarted = new CopyOnWriteArrayList<>();
    private final FanOut requeueing = FanOut.limit(64).handlingUnstarted(Integer.class, unstarted::add);

    @BeforeEach
    void forgetTasks() {
        STARTED.clear();
        FINISHED.clear();
    }

    private static int work(int number, Duration time) throws InterruptedException {
        STARTED.add(number);
        Context.sleep(time);
        FINISHED.add(number);
        return number;
    }

    private static CancellableContext drainingAfter(Duration delay, Runnable then) {
        CancellableContext context = Context.current().withCancel();
        VirtualTime.threads().newThread(() -> Context.runUnchecked(() -> {
            Context.sleep(delay);
            context.drain();
            then.run();
        })).start();
        return context;
    }

    @VirtualTimeTest(schedules = 10)
    void tasks_that_are_queued_on_a_member_come_back_and_the_running_ones_finish() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(2, "a", "b");
        List<Integer> startedAtDrain = new CopyOnWriteArrayList<>();

        List<Outcome<Integer>> outcomes = drainingAfter(ofMillis(203), () -> startedAtDrain.addAll(STARTED))
                .call(() -> requeueing.on(cluster).outcomes(numbers(1_000), n -> work(n, ofMillis(5))));

        assertThat(Outcomes.successes(outcomes)).isNotEmpty().containsExactlyInAnyOrderElementsOf(STARTED);
        assertThat(STARTED).hasSameElementsAs(startedAtDrain);
        assertThat(Stream.concat(STARTED.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(numbers(1_000));
    }

    @VirtualTimeTest(schedules = 10)
    void a_failure_interrupts_no_task_on_a_member() {
        assertThatIOException().isThrownBy(() -> requeueing.drainingOnFailure().on(TestCluster.ofSlots(3, "a")).forEach(numbers(9), n -> {
            work(n, ofSeconds(n == 1 ? 1 : 10));
            if (n == 1) {
                throw new IOException("quota exceeded");
            }
        }));

        assertThat(FINISHED).contains(1).hasSameElementsAs(STARTED);
        assertThat(Stream.concat(STARTED.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(numbers(9));
        assertThat(unstarted).isNotEmpty();
    }

    @VirtualTimeTest(schedules = 10)
    void the_task_of_a_lost_member_runs_again_because_it_cannot_be_handed_back() throws Exception {
        TestCluster cluster = TestCluster.ofSlots(1, "a");
        CancellableContext context = drainingAfter(ofSeconds(1), () -> {
            cluster.kill("a");
            cluster.start("b");
        });

        List<Outcome<Integer>> outcomes = context.call(() -> requeueing.on(cluster).outcomes(numbers(3), n -> work(n, ofSeconds(10))));

        assertThat(Outcomes.successes(outcomes)).containsAll(STARTED).contains(0);
        assertThat(Stream.concat(Outcomes.successes(outcomes).stream(), unstarted.stream())).containsExactlyInAnyOrder(0, 1, 2);
    }

    @VirtualTimeTest(schedules = 10)
    void a_task_that_has_started_keeps_its_retries_whenever_the_drain_arrives() throws Exception {
        FanOut retrying = requeueing.withRetry(Retry.times(2).backoff(ofMillis(20))).withRate(Rate.of(1, ofMillis(5)));
        TestCluster cluster = TestCluster.ofSlots(1, "a", "b");
        for (int millis = 5; millis < 120; millis += 7) {
            forgetTasks();
            unstarted.clear();

            List<Outcome<Integer>> outcomes = drainingAfter(ofMillis(millis), () -> {}).call(() -> retrying.on(cluster)
                    .outcomes(numbers(20), n -> {
                        if (Collections.frequency(FINISHED, work(n, ofMillis(10))) < 3) {
                            throw new IOException("HTTP 503");
                        }
                        return n;
                    }));

            List<Integer> finished = Outcomes.successes(outcomes);
            assertThat(finished).hasSameElementsAs(STARTED).isNotEmpty();
            assertThat(Stream.concat(finished.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(numbers(20));
        }
    }

    @VirtualTimeTest(schedules = 10)
    void a_stage_on_a_cluster_gets_the_partial_batch() throws Exception {
        Channel<Integer> queue = Channel.unlimited();
        queue.send(7);
        var storing = FanOut.limit(4).on(TestCluster.of("a"));

        assertThatThrownBy(() -> drainingAfter(ofSeconds(1), () -> {}).run(() -> Pipeline.from(queue)
                .batch(50)
                .map(List::getFirst)
                .parallel(storing, n -> work(n, ofSeconds(10)))
                .count())).isInstanceOf(CancelledException.class);

        assertThat(FINISHED).containsExactly(7);
    }
}
