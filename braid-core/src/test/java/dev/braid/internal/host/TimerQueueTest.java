package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimerQueueTest {

    private final TimerQueue queue = new TimerQueue();
    private final List<String> fired = new ArrayList<>();

    private Timer add(long due, String name) {
        var entry = new TimerQueue.ScheduledAction(due, () -> fired.add(name));
        queue.add(entry);
        return entry;
    }

    private void runUntil(long now) {
        for (Runnable due = queue.poll(now); due != null; due = queue.poll(now)) {
            due.run();
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {0, Long.MAX_VALUE - 1})
    void actions_fire_by_due_time_and_then_in_insertion_order_even_if_the_clock_wraps(long now) {
        add(now + 9, "later");
        add(now + 2, "b");
        add(now + 2, "c");
        add(now + 1, "cancelled").cancel();
        add(now + 2, "d");
        add(now + 1, "a");

        runUntil(now + 2);

        assertThat(fired).containsExactly("a", "b", "c", "d");
        assertThat(queue.nanosToNext(now + 2)).isEqualTo(7);
    }

    @Test
    void P8_cancelled_timers_do_not_accumulate_behind_a_live_one() {
        add(1, "live");

        for (int i = 0; i < 10 * TimerQueue.BATCH; i++) {
            Timer timer = add(2, "cancelled");
            runUntil(0);
            timer.cancel();
        }

        assertThat(queue.size()).isLessThanOrEqualTo(TimerQueue.BATCH);
        runUntil(2);
        assertThat(fired).containsExactly("live");
    }

    @Test
    void P8_add_requests_a_poll_after_each_full_batch_of_new_timers() {
        assertThat(IntStream.range(0, 3 * TimerQueue.BATCH).filter(_ -> queue.add(new TimerQueue.ScheduledAction(1, () -> {})))).hasSize(3);
    }
}
