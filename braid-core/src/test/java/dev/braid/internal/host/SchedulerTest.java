package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These schedulers have no monitor, so the tests call {@code checkProgress} directly. */
class SchedulerTest {

    private static final long HOUR = Duration.ofHours(1).toNanos();

    private final Scheduler scheduler = new Scheduler("test", 1_000_000, null, 0);
    private final BlockingQueue<Thread> ran = new LinkedBlockingQueue<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();

    @AfterEach
    void release() {
        released.complete(true);
    }

    private void quick() {
        ran.add(Thread.currentThread());
    }

    private void block() {
        quick();
        released.join();
    }

    private Set<Thread> awaitActions(int count) throws InterruptedException {
        Set<Thread> threads = new HashSet<>();
        for (int i = 0; i < count; i++) {
            threads.add(ran.take());
        }
        return threads;
    }

    @Test
    void the_thread_exits_when_idle_and_is_started_again() throws InterruptedException {
        scheduler.schedule(HOUR, this::quick).cancel();
        scheduler.schedule(0, this::quick);
        Thread first = ran.take();
        first.join();

        scheduler.schedule(0, this::quick);

        assertThat(ran.take()).isNotSameAs(first);
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 3_600_000_000_000L})
    void no_action_is_lost_while_the_thread_parks_or_exits(long keepAliveNanos) throws InterruptedException {
        var racing = new Scheduler("test", keepAliveNanos, null, 0);

        List<Boolean> onTime = FanOut.limit(2).map(IntStream.range(0, 300).boxed().toList(), i -> {
            var firedAt = new CompletableFuture<Long>();
            long delay = i % 3 * 20_000L;
            long start = System.nanoTime();
            racing.schedule(delay, () -> firedAt.complete(System.nanoTime()));
            return firedAt.join() - start >= delay;
        });

        assertThat(onTime).containsOnly(true);
    }

    @Test
    void quick_actions_share_one_thread_even_if_many_actions_are_waiting() throws InterruptedException {
        scheduler.schedule(0, () -> {
            for (int i = 1; i <= 2_000; i++) {
                scheduler.schedule(0, this::quick);
                if (i % 100 == 0) {
                    scheduler.schedule(0, scheduler::checkProgress);
                }
            }
        });

        assertThat(awaitActions(2_000)).hasSize(1);
    }

    @Test
    void the_thread_count_doubles_with_each_check_while_all_actions_block() throws InterruptedException {
        for (int i = 0; i < 17; i++) {
            scheduler.schedule(0, this::block);
        }
        awaitActions(1);

        for (int added = 1; added <= 8; added *= 2) {
            scheduler.checkProgress();
            assertThat(awaitActions(added)).hasSize(added);
        }
        assertThat(ran).isEmpty();
    }

    @Test
    void an_action_that_throws_after_renaming_and_interrupting_its_thread_does_not_affect_the_next_action() {
        var seen = new CompletableFuture<String>();

        scheduler.schedule(0, () -> {
            scheduler.schedule(0, () -> seen.complete(Thread.currentThread().getName() + " " + Thread.interrupted()));
            Thread.currentThread().setName("renamed");
            Thread.currentThread().interrupt();
            throw new StackOverflowError();
        });

        assertThat(seen.join()).isEqualTo("test false");
    }
}
