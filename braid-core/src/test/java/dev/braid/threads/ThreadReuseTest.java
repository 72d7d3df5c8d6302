package dev.braid.threads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Reusing threads neither limits concurrency nor passes an interrupt to the next task (P5, P10). */
class ThreadReuseTest {

    // A thread pool of any fixed size would impose a hidden concurrency limit.
    @Test
    void P10_ten_thousand_tasks_can_wait_for_one_another() throws InterruptedException {
        var allThere = new CountDownLatch(10_000);

        FanOut.unlimited().forEach(IntStream.range(0, 10_000).boxed().toList(), task -> {
            allThere.countDown();
            allThere.await();
        });

        assertThat(allThere.getCount()).isZero();
    }

    @Test
    void P5_the_next_task_on_the_same_thread_starts_with_a_clear_interrupt_flag() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();

        List<Boolean> flags = FanOut.limit(1).map(tasks, task -> {
            boolean flag = Thread.currentThread().isInterrupted();
            Thread.currentThread().interrupt();
            return flag;
        });

        assertThat(flags).containsOnly(false);
    }
}
