package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Long CPU-bound tasks must not starve other virtual threads. These tests would hang if starvation occurred. */
class ForComputingTest {

    /** More tasks than there are carriers. */
    private static final int MANY = Runtime.getRuntime().availableProcessors() + 1;

    /** A task duration that is much longer than the startup time of a platform thread. */
    private static final long LONG_NANOS = 5_000_000;

    private static final InheritableThreadLocal<String> INHERITED = new InheritableThreadLocal<>();

    private static List<Integer> tasks(int number) {
        return IntStream.range(0, number).boxed().toList();
    }

    /** Spins until {@code all} tasks have called this method. */
    private static void computeUntilAllArrived(AtomicInteger arrived, int all) {
        arrived.incrementAndGet();
        while (arrived.get() < all) {
            Thread.onSpinWait();
        }
    }

    private static void computeForLong() {
        long startNanos = System.nanoTime();
        while (System.nanoTime() - startNanos < LONG_NANOS) {
            Thread.onSpinWait();
        }
    }

    @Test
    void other_virtual_threads_run_while_CPU_bound_tasks_occupy_all_cores() throws Exception {
        var arrived = new AtomicInteger();
        var otherThreadRan = new AtomicBoolean();
        int all = Runtime.getRuntime().availableProcessors();

        FanOut.perCore().forEach(tasks(all), task -> {
            computeUntilAllArrived(arrived, all);
            if (task == 0) {
                Thread.ofVirtual().start(() -> otherThreadRan.set(true)); // simulates an unrelated request
            }
            while (!otherThreadRan.get()) {
                Thread.onSpinWait();
            }
        });

        assertThat(otherThreadRan).isTrue();
    }

    @Test
    void a_sleeping_task_can_win_a_race_against_CPU_bound_tasks() throws Exception {
        List<Integer> racers = tasks(MANY + 1);

        int winner = FanOut.unlimited().forComputing().firstSuccess(racers, racer -> {
            if (racer == MANY) {
                Thread.sleep(1);
                return racer;
            }
            while (!Context.current().isCancelled()) {
                Thread.onSpinWait();
            }
            throw new InterruptedException();
        });

        assertThat(winner).isEqualTo(MANY);
    }

    /** {@code throwIfCancelled} parks the thread to let other threads run. Doing so must not consume the permit of an earlier unpark. */
    @Test
    void P4_checking_for_cancellation_does_not_consume_a_wakeup() throws Exception {
        var woken = new AtomicInteger();

        FanOut.limit(1).forEach(tasks(20), task -> {
            LockSupport.unpark(Thread.currentThread());
            computeForLong();
            Context.current().throwIfCancelled();
            LockSupport.park();
            woken.incrementAndGet();
        });

        assertThat(woken).hasValue(20);
    }

    @Test
    void after_a_long_task_the_next_tasks_run_on_a_platform_thread() throws Exception {
        List<Boolean> onCarrier = FanOut.limit(1).forComputing().map(tasks(3), task -> {
            computeForLong();
            return Thread.currentThread().isVirtual();
        });

        assertThat(onCarrier.subList(1, 3)).containsExactly(false, false);
    }

    @Test
    void long_tasks_after_short_ones_move_to_a_platform_thread() throws Exception {
        List<Boolean> onCarrier = FanOut.limit(1).forComputing().map(tasks(300), task -> {
            if (task >= 220) { // enough long tasks that the worker reads the clock at least once and notices them
                computeForLong();
            }
            return Thread.currentThread().isVirtual();
        });

        assertThat(onCarrier.getLast()).isFalse();
    }

    @Test
    void P11_platform_threads_get_the_task_name_and_class_loader_but_inherit_no_thread_locals() throws Exception {
        var arrived = new AtomicInteger();
        List<String> observed = Collections.synchronizedList(new ArrayList<>());
        Thread caller = Thread.currentThread();
        ClassLoader before = caller.getContextClassLoader();
        var loader = new ClassLoader(before) {};
        INHERITED.set("the caller's");
        caller.setContextClassLoader(loader);
        try {
            FanOut.unlimited().forComputing().withName("crawl").forEach(tasks(MANY), task -> {
                computeUntilAllArrived(arrived, MANY);
                Thread thread = Thread.currentThread();
                if (!thread.isVirtual()) {
                    observed.add((thread.getName().equals("crawl/" + task) ? "named" : thread.getName()) + " " + thread.isDaemon() + " "
                            + INHERITED.get() + " " + (thread.getContextClassLoader() == loader));
                }
            });
        } finally {
            caller.setContextClassLoader(before);
            INHERITED.remove();
        }

        assertThat(observed).isNotEmpty().containsOnly("named true null true");
    }

    @Test
    void P5_a_task_on_a_platform_thread_is_interrupted_and_joined() {
        var arrived = new AtomicInteger();
        var ended = new AtomicInteger();

        Throwable thrown = catchThrowable(
                () -> FanOut.unlimited().forComputing().forEach(tasks(MANY), task -> {
                    computeUntilAllArrived(arrived, MANY);
                    if (task == 0) {
                        throw new IllegalStateException("disk on fire");
                    }
                    try {
                        new CountDownLatch(1).await();
                    } finally {
                        ended.incrementAndGet();
                    }
                }));

        assertThat(thrown).isInstanceOf(IllegalStateException.class).hasMessage("disk on fire");
        assertThat(ended).hasValue(MANY - 1);
    }

    /** Each recursion level waits for the next. If every waiting task held a platform thread, the system would run out of threads. */
    @Test
    void P10_deep_recursion_does_not_run_out_of_threads() throws Exception {
        assertThat(leaves(11)).isEqualTo(2048);
    }

    private static int leaves(int depth) throws InterruptedException {
        return depth == 0
                ? 1
                : FanOut.perCore().map(List.of(1, 2), _ -> leaves(depth - 1)).stream()
                        .mapToInt(each -> each)
                        .sum();
    }

    @Test
    void checking_for_cancellation_lets_other_virtual_threads_run() throws Exception {
        var arrived = new AtomicInteger();
        var otherThreadRan = new AtomicBoolean();

        FanOut.unlimited().forEach(tasks(MANY - 1), task -> {
            computeUntilAllArrived(arrived, MANY - 1);
            if (task == 0) {
                Thread.ofVirtual().start(() -> otherThreadRan.set(true));
            }
            while (!otherThreadRan.get()) {
                Context.current().throwIfCancelled();
            }
        });

        assertThat(otherThreadRan).isTrue();
    }
}
