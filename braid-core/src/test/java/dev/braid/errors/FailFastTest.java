package dev.braid.errors;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.support.Polling;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** After a task fails, a call starts no more tasks, cancels the running tasks, and waits for them (P1, P3, P5). */
class FailFastTest {

    // A typical hand-written fan-out in Go starts every goroutine before it checks for errors. Such a fan-out ran 19,619 tasks in this
    // scenario.
    @Test
    void P3_map_starts_no_more_tasks_than_the_limit_if_the_first_task_fails() {
        var ran = new AtomicInteger();

        Throwable thrown = catchThrowable(
                () -> FanOut.limit(4).map(IntStream.range(0, 20_000).boxed().toList(), task -> {
                    ran.incrementAndGet();
                    if (task == 0) {
                        throw new IOException("disk on fire");
                    }
                    new CountDownLatch(1).await();
                    return task;
                }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(ran).hasValueLessThanOrEqualTo(4);
    }

    // A typical hand-written fan-out in Go returns immediately, so a task that ignores cancellation keeps running.
    @Test
    void P1_a_sibling_that_ignores_its_interrupt_is_joined_after_a_failure() {
        var siblingStarted = new CountDownLatch(1);
        var release = new CountDownLatch(1);
        var running = new AtomicInteger();
        var observer = new Observer() {
            @Override
            public void taskStuck(Task task, Duration late, List<StackTraceElement> stack) {
                assertThat(running).as("running tasks when the stuck task is reported").hasValue(1);
                release.countDown();
            }
        };

        Throwable thrown = catchThrowable(() -> FanOut.limit(2)
                .withGrace(Duration.ofMillis(10))
                .withObserver(observer)
                .map(List.of(0, 1), task -> {
                    if (task == 0) {
                        siblingStarted.await();
                        throw new IOException("disk on fire");
                    }
                    running.incrementAndGet();
                    siblingStarted.countDown();
                    while (release.getCount() > 0) {
                        Polling.pause();
                    }
                    running.decrementAndGet();
                    return task;
                }));

        assertThat(thrown).isInstanceOf(IOException.class);
        assertThat(running).hasValue(0);
    }

    // Interrupting a thread that is using a FileChannel closes the channel for all threads.
    @Test
    void P5_a_shared_file_channel_survives_cancellation_without_interrupts(@TempDir Path directory) throws Exception {
        List<Integer> tasks = IntStream.range(0, 100).boxed().toList();
        Path file = Files.writeString(directory.resolve("data"), "x".repeat(10_000));
        try (FileChannel channel = FileChannel.open(file)) {
            var reading = new CountDownLatch(3);
            Throwable thrown = catchThrowable(() -> FanOut.limit(4).withoutInterrupts().forEach(tasks, task -> {
                if (task == 0) {
                    reading.await();
                    throw new IllegalStateException("no");
                }
                while (!Context.current().isCancelled()) {
                    Polling.pause(); // pause first, so that any interrupt would hit the read
                    channel.read(ByteBuffer.allocate(10), task);
                    reading.countDown();
                }
            }));

            assertThat(thrown).isInstanceOf(IllegalStateException.class);
            assertThat(channel.isOpen()).isTrue();
        }
    }
}
