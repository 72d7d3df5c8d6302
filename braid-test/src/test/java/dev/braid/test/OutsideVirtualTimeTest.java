package dev.braid.test;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.FanOut;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/** Tests how virtual time interacts with threads and monitors that it does not control. */
class OutsideVirtualTimeTest {

    /**
     * The JDK's socket pollers are such threads. They start inside a virtual time block if that block makes the first socket call on a
     * virtual thread.
     */
    @Test
    void a_thread_that_a_library_starts_in_virtual_time_keeps_working_afterward() throws Exception {
        var request = new CountDownLatch(1);
        var worker = new FutureTask<>(() -> {
            request.await();
            return "response";
        });
        VirtualTime.run(() -> Thread.ofVirtual().start(worker));

        request.countDown();

        assertThat(worker.get()).isEqualTo("response");
    }

    @Test
    void waiting_for_an_executor_created_outside_the_block_reports_a_deadlock_but_the_executor_stays_usable() throws Exception {
        var release = new CountDownLatch(1);
        try (ExecutorService mails = FanOut.limit(1).executor()) {
            assertThatThrownBy(() -> VirtualTime.run(() -> mails.submit(() -> {
                                release.await();
                                return "sent";
                            })
                            .get()))
                    .hasMessageContaining("executors and contexts do so only if they were created in virtual time");

            release.countDown();

            assertThat(mails.submit(() -> "sent later").get()).isEqualTo("sent later");
        }
    }

    @Test
    void the_clock_does_not_advance_while_a_thread_is_about_to_acquire_a_released_monitor() throws Exception {
        var cache = new Object() {
            private boolean loaded;

            synchronized void load() throws InterruptedException {
                if (!loaded) {
                    Context.sleep(ofMillis(100));
                    loaded = true;
                }
            }
        };

        VirtualTime.run(() -> {
            FanOut.limit(8).withTimeout(ofSeconds(5)).forEach(List.of(1, 2, 3, 4, 5, 6, 7, 8), _ -> {
                cache.load();
                Context.sleep(ofMillis(10));
            });

            assertThat(VirtualTime.elapsed()).isEqualTo(ofMillis(110));
        });
    }
}
