package dev.braid.test.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

class DeterministicSchedulerTest {

    /**
     * When a sleep expires, the thread leaves {@code TIMED_WAITING} a few microseconds before the JDK hands the thread to the scheduler.
     */
    @Test
    void the_scheduler_waits_for_a_thread_whose_sleep_has_just_expired() {
        var scheduler = new DeterministicScheduler(1);
        scheduler.unstarted("sleeper", () -> sleepShortly(2_000)).start();

        do {
            scheduler.runOne();
        } while (scheduler.awaitTimed());

        assertThat(scheduler.liveThreads()).isEmpty();
    }

    @Test
    void a_thread_that_outlives_the_run_never_blocks_on_the_scheduler_lock() {
        var scheduler = new DeterministicScheduler(1);
        Thread leaked = scheduler.unstarted("leaked", () -> scheduler.unstarted("child", () -> {}));
        scheduler.retire();

        synchronized (scheduler) {
            leaked.start();
            while (leaked.isAlive() && !waitsInScheduler(leaked)) {
                Thread.yield();
            }

            assertThat(leaked.isAlive()).isFalse();
        }
        assertThat(scheduler.liveThreads()).extracting(Thread::getName).containsExactly("child");
    }

    private static boolean waitsInScheduler(Thread thread) {
        return thread.getState() == Thread.State.BLOCKED && Arrays.stream(thread.getStackTrace()).limit(1)
                .anyMatch(frame -> frame.getClassName().equals(DeterministicScheduler.class.getName()));
    }

    private static void sleepShortly(int times) {
        try {
            for (int i = 0; i < times; i++) {
                Thread.sleep(0, 50_000);
            }
        } catch (InterruptedException e) {
            throw new AssertionError(e);
        }
    }
}
