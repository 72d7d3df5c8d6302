package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The tasks of a {@code stream} are cancelled if the reader closes the stream early or leaks it (P1). */
class AbandonedStreamTest {

    @Test
    void P1_closing_a_stream_cancels_and_joins_its_tasks() {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        var running = new AtomicInteger();
        var there = new CountDownLatch(1);
        try (var stream = FanOut.limit(2).stream(tasks, task -> {
            if (task == 0) {
                return task;
            }
            running.incrementAndGet();
            try {
                there.countDown();
                new CountDownLatch(1).await();
                return task;
            } finally {
                running.decrementAndGet();
            }
        })) {
            assertThat(stream.iterator().next()).isZero();
        }

        assertThat(running).hasValue(0);
    }

    @Test
    void P1_garbage_collecting_a_leaked_stream_cancels_its_tasks() throws InterruptedException {
        var cancelled = new CountDownLatch(1);
        var started = new CountDownLatch(1);
        readOneAndForget(started, cancelled);
        started.await();

        for (int i = 0; i < 10_000 && cancelled.getCount() > 0; i++) {
            System.gc();
            if (cancelled.await(25, TimeUnit.MILLISECONDS)) {
                break;
            }
        }

        assertThat(cancelled.getCount()).isZero();
    }

    private static void readOneAndForget(CountDownLatch started, CountDownLatch cancelled) {
        Iterator<Integer> reader = FanOut.limit(2)
                .stream(List.of(0, 1), task -> {
                    if (task == 1) {
                        started.countDown();
                        try {
                            new CountDownLatch(1).await();
                        } finally {
                            cancelled.countDown();
                        }
                    }
                    return task;
                })
                .iterator();
        assertThat(reader.next()).isZero();
    }
}
