package dev.braid.examples.quota;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.Rate;
import dev.braid.Retry;
import dev.braid.TaskRunnable;
import dev.braid.TaskTimeoutException;
import dev.braid.test.Schedule;
import dev.braid.test.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the manual's batch that keeps its permits while it waits for tokens, and what that costs. */
@ParameterizedClass(name = "seed {0}")
@ValueSource(longs = {1, 2, 3})
class NestedRateTest {

    private final Permits pool = Permits.of(4);
    private final Rate rate = Rate.of(10, ofSeconds(1));
    private final FanOut pooled = FanOut.limit(4).withPermits(pool);
    private final FanOut paced = FanOut.limit(1).withRate(rate);
    private final Schedule schedule;
    private final Random random;

    // Only one thread runs at a time in virtual time, so these need no synchronization.
    private final List<Duration> startTimes = new ArrayList<>();
    private final List<Integer> started = new ArrayList<>();
    private final List<Integer> unstarted = new ArrayList<>();
    private final List<Integer> sent = new ArrayList<>();
    private final Set<Integer> hangingOnce = new HashSet<>();
    private int connections;
    private int maxConnections;
    private Duration batchTime = Duration.ZERO;

    NestedRateTest(long seed) {
        schedule = VirtualTime.withSeed(seed);
        random = new Random(seed);
    }

    @AfterEach
    void checkLimits() {
        assertThat(maxConnections).isLessThanOrEqualTo(4);
        assertThat(pool.available()).isEqualTo(4);
        for (int i = 1; i < startTimes.size(); i++) {
            assertThat(startTimes.get(i).minus(startTimes.get(i - 1))).isGreaterThanOrEqualTo(ofMillis(100));
        }
    }

    /** If this fails because the batch has become faster, the manual no longer needs the nested form. */
    @Test
    void a_batch_with_both_limits_on_one_policy_falls_behind_its_rate() throws Exception {
        runWithLongQueries(() -> pooled.withRate(rate).forEach(ids(200), this::send));

        assertThat(batchTime).as("the batch's duration (20 seconds with the rate limit alone)").isGreaterThan(ofSeconds(35));
    }

    @Test
    void a_batch_with_a_nested_rate_keeps_most_of_its_rate() throws Exception {
        runWithLongQueries(() -> sendAll(ids(200)));

        assertThat(batchTime).isLessThan(ofSeconds(30));
        assertThat(sent).containsExactlyInAnyOrderElementsOf(ids(200));
    }

    @Test
    void the_batch_blocks_other_users_of_the_pool_while_it_waits_for_tokens() throws Exception {
        schedule.run(() -> {
            rate.pause(ofSeconds(60));

            runTogether(() -> sendAll(ids(4)), () -> {
                Context.sleep(ofSeconds(1));
                assertThat(pool.call(VirtualTime::elapsed)).isGreaterThan(ofSeconds(60));
            });
        });
    }

    @Test
    void an_outer_task_timeout_includes_the_wait_for_a_token() {
        FanOut timed = pooled.withTaskTimeout(ofMillis(50));

        assertThatThrownBy(() -> schedule.run(() -> timed.forEach(ids(4), id -> paced.forEach(List.of(id), this::send))))
                .isInstanceOf(TaskTimeoutException.class);
    }

    @Test
    void an_inner_task_timeout_stops_only_slow_attempts_and_each_retry_takes_a_token() throws Exception {
        FanOut retrying = pooled.withRetry(Retry.times(1).onTimeout());
        FanOut timed = paced.withTaskTimeout(ofMillis(50));
        hangingOnce.addAll(ids(10));

        runWithLongQueries(() -> retrying.forEach(ids(30), id -> timed.forEach(List.of(id), this::send)));

        assertThat(startTimes).hasSize(40);
        assertThat(sent).containsExactlyInAnyOrderElementsOf(ids(30));
    }

    @Test
    void a_weighted_rate_receives_the_element() throws Exception {
        FanOut weighted = paced.withRate(rate.weighing(Integer::longValue));

        schedule.run(() -> pooled.forEach(List.of(5, 5), id -> weighted.forEach(List.of(id), this::send)));

        assertThat(startTimes).containsExactly(Duration.ZERO, ofMillis(500));
    }

    @Test
    void an_outer_handler_alone_misses_the_elements_that_wait_for_tokens() throws Exception {
        cancelAt(ofMillis(50), () -> requeueing(pooled).forEach(ids(10), id -> paced.forEach(List.of(id), this::send)));

        assertThat(started).hasSize(1);
        assertThat(unstarted).hasSize(5);
    }

    @ParameterizedTest(name = "cancelled after {0} ms")
    @ValueSource(ints = {20, 50, 100}) // as a task finishes, while all tasks wait, and as a token arrives
    void handlers_on_both_policies_receive_each_unstarted_element_once(int millis) throws Exception {
        cancelAt(ofMillis(millis), () -> requeueing(pooled).forEach(ids(10), id -> requeueing(paced).forEach(List.of(id), this::send)));

        assertThat(Stream.concat(started.stream(), unstarted.stream())).containsExactlyInAnyOrderElementsOf(ids(10));
    }

    @Test
    void the_inner_handler_receives_an_element_that_is_cancelled_just_before_the_nested_call() {
        assertThatThrownBy(() -> schedule.run(() -> {
            CancellableContext request = Context.current().withCancel();
            request.run(() -> requeueing(pooled).forEach(ids(1), id -> {
                request.cancel();
                requeueing(paced).forEach(List.of(id), this::send);
            }));
        })).isInstanceOf(CancelledException.class);

        assertThat(unstarted).containsExactly(0);
    }

    private FanOut requeueing(FanOut policy) {
        return policy.handlingUnstarted(Integer.class, unstarted::add);
    }

    private void cancelAt(Duration time, TaskRunnable<Exception> batch) throws Exception {
        schedule.run(() -> {
            CancellableContext request = Context.current().withCancel();
            runTogether(() -> assertThatThrownBy(() -> request.run(batch)).isInstanceOf(CancelledException.class), () -> {
                Context.sleep(time);
                request.cancel();
            });
            assertThat(VirtualTime.elapsed()).isEqualTo(time);
        });
    }

    private void sendAll(List<Integer> ids) throws InterruptedException {
        FanOut paced = FanOut.unlimited().withRate(rate);
        FanOut.limit(4).withPermits(pool).forEach(ids, id -> paced.forEach(List.of(id), this::send));
    }

    private void runWithLongQueries(TaskRunnable<Exception> batch) throws Exception {
        schedule.run(() -> runTogether(() -> {
            batch.run();
            batchTime = VirtualTime.elapsed();
        }, () -> pooled.forEach(ids(200), _ -> useConnection(ofMillis(random.nextInt(500, 1_500))))));
    }

    private static void runTogether(TaskRunnable<Exception> first, TaskRunnable<Exception> second) throws Exception {
        FanOut.unlimited().forEach(List.of(first, second), TaskRunnable::run);
    }

    private void send(int id) throws InterruptedException {
        started.add(id);
        startTimes.add(VirtualTime.elapsed());
        useConnection(hangingOnce.remove(id) ? ofSeconds(60) : ofMillis(20));
        sent.add(id);
    }

    private void useConnection(Duration time) throws InterruptedException {
        maxConnections = Math.max(maxConnections, ++connections);
        try {
            Context.sleep(time);
        } finally {
            connections--;
        }
    }

    private static List<Integer> ids(int count) {
        return IntStream.range(0, count).boxed().toList();
    }
}
