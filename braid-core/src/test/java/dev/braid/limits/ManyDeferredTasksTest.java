package dev.braid.limits;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A million tasks share a key, and only the last task has a different key. Quadratic work on the deferred tasks would hang these tests. */
class ManyDeferredTasksTest {

    private static final int LAST = 1_000_000;
    private static final FanOut POLICY = FanOut.limit(2).withLimitPer((Integer task) -> task == LAST, 1);

    private final List<Integer> tasks = IntStream.rangeClosed(0, LAST).boxed().toList();

    @Test
    void P8_a_million_deferred_tasks_run_in_order() throws Exception {
        var lastStarted = new CountDownLatch(1);
        var next = new AtomicInteger();

        POLICY.forEach(tasks, task -> {
            if (task == LAST) {
                lastStarted.countDown();
            } else {
                lastStarted.await();
                next.compareAndSet(task, task + 1);
            }
        });

        assertThat(next).hasValue(LAST);
    }

    @Test
    void P3_a_million_deferred_tasks_are_reported_as_unstarted_in_order_after_a_failure() {
        var firstStarted = new CountDownLatch(1);
        var next = new AtomicInteger(1);
        FanOut policy = POLICY.handlingUnstarted(Integer.class, task -> next.compareAndSet(task, task + 1));

        assertThatThrownBy(() -> policy.forEach(tasks, task -> {
            if (task == LAST) {
                firstStarted.await();
                throw new IOException("disk on fire");
            }
            firstStarted.countDown();
            new CountDownLatch(1).await();
        })).hasMessage("disk on fire");

        assertThat(next).hasValue(LAST);
    }
}
