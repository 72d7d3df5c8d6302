package dev.braid.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskTimeoutException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Timeouts, clocks, exceptions and interrupts in virtual time. */
@Tag("slow")
class VirtualTimeRunTest {

    private static final FanOut UNLIMITED = FanOut.unlimited().withName("all");

    @Test
    void P9_a_one_hour_deadline_expires_without_a_real_wait() throws InterruptedException {
        Duration passed = VirtualTime.<Duration, RuntimeException>call(() -> {
            assertThatThrownBy(() -> UNLIMITED.withTimeout(Duration.ofHours(1))
                            .forEach(List.of(1, 2), task -> Context.sleep(Duration.ofHours(task * 2L))))
                    .isInstanceOf(DeadlineExceededException.class)
                    .hasMessageContaining("all: deadline of 3600 s passed with 0 of 2 tasks done");
            return VirtualTime.elapsed();
        });

        assertThat(passed).isEqualTo(Duration.ofHours(1));
    }

    @Test
    void P9_a_task_timeout_expires_without_a_real_wait() throws InterruptedException {
        VirtualTime.run(() -> {
            List<Outcome<String>> outcomes = UNLIMITED
                    .withTaskTimeout(Duration.ofMinutes(10))
                    .outcomes(List.of(5, 15), minutes -> {
                        Context.sleep(Duration.ofMinutes(minutes));
                        return "after " + minutes;
                    });

            BraidAssertions.assertOutcomes(outcomes)
                    .succeededAt(0, "after 5")
                    .failedAt(1, TaskTimeoutException.class);
            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofMinutes(10));
        });
    }

    @Test
    void sleeping_tasks_finish_in_order_of_their_sleep_duration() throws InterruptedException {
        List<Integer> seconds = IntStream.range(0, 50).mapToObj(i -> (i * 37) % 50).toList();
        VirtualTime.explore(20, () -> {
            var observer = new RecordingObserver();

            UNLIMITED.withObserver(observer).forEach(seconds, task -> Context.sleep(Duration.ofSeconds(task)));

            assertThat(observer.recording().ended())
                    .extracting(end -> seconds.get((int) end.task().index()))
                    .isSorted()
                    .hasSize(50);
            assertThat(observer.recording().ended()).allSatisfy(end -> assertThat(end.elapsed())
                    .isEqualTo(Duration.ofSeconds(seconds.get((int) end.task().index()))));
        });
    }

    @Test
    void P4_cancellation_aborts_a_sleep_even_without_interrupts() throws InterruptedException {
        VirtualTime.explore(20, () -> {
            List<Throwable> seen = new ArrayList<>();

            Throwable thrown = catchThrowable(() -> UNLIMITED.withoutInterrupts().forEach(List.of(0, 1), task -> {
                if (task == 0) {
                    Context.sleep(Duration.ofSeconds(3));
                    throw new IOException("broken");
                }
                seen.add(catchThrowable(() -> Context.sleep(Duration.ofDays(1))));
            }));

            assertThat(thrown).isInstanceOf(IOException.class);
            assertThat(seen).singleElement().isInstanceOf(CancelledException.class);
            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofSeconds(3));
        });
    }

    @Test
    void P5_a_task_that_ignores_cancellation_is_reported_after_the_grace_period_and_delays_the_call() throws InterruptedException {
        VirtualTime.run(() -> {
            var observer = new RecordingObserver();

            assertThatThrownBy(() -> UNLIMITED.withTimeout(Duration.ofMinutes(1)).withObserver(observer).forEach(List.of(1), task -> {
                        while (VirtualTime.elapsed().toMinutes() < 60) {
                            Context.shielded().run(() -> Context.sleep(Duration.ofMinutes(7)));
                        }
                    }))
                    .isInstanceOf(DeadlineExceededException.class);

            assertThat(observer.recording().stuck()).singleElement()
                    .extracting(Recording.TaskStuck::late).isEqualTo(Duration.ofSeconds(5));
            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofMinutes(63));
        });
    }

    @Test
    void exceptions_from_the_block_are_rethrown_unchanged() {
        var checked = new IOException("checked");
        var error = new LinkageError("error");

        assertThat(catchThrowable(() -> VirtualTime.run(() -> {
            throw checked;
        }))).isSameAs(checked);
        assertThat(catchThrowable(() -> VirtualTime.run(() -> {
            throw error;
        }))).isSameAs(error);
        assertThatThrownBy(() -> VirtualTime.run(() -> {
                    throw new InterruptedException("of the block");
                }))
                .isInstanceOf(InterruptedException.class)
                .hasMessage("of the block");
    }

    @Test
    void an_interrupt_of_the_caller_reaches_the_block() throws InterruptedException {
        var waits = new CountDownLatch(1);
        var thrown = new AtomicReference<Throwable>();
        Thread caller = Thread.ofVirtual().start(() -> thrown.set(catchThrowable(() -> VirtualTime.run(() -> {
            waits.countDown();
            UNLIMITED.forEach(List.of(1), task -> new CountDownLatch(1).await());
        }))));

        waits.await();
        caller.interrupt();
        caller.join();

        assertThat(thrown.get()).satisfiesAnyOf(
                // The interrupt races with deadlock detection, so either result is possible.
                interrupted -> assertThat(interrupted).isInstanceOf(InterruptedException.class),
                deadlock -> assertThat(deadlock).hasMessageContaining("deadlock: no thread can run"));
    }

    @Test
    void the_interrupt_status_of_the_caller_is_preserved_if_the_block_does_not_clear_it() throws InterruptedException {
        Thread.currentThread().interrupt();
        boolean inside;
        try {
            inside = VirtualTime.<Boolean, RuntimeException>call(() -> Thread.currentThread().isInterrupted());
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }

        assertThat(inside).isTrue();
    }

    @Test
    void clocks_show_virtual_time() throws InterruptedException {
        VirtualTime.run(() -> {
            Instant begin = VirtualTime.now();
            var clock = VirtualTime.clock();

            Context.sleep(Duration.ofDays(3));
            VirtualTime.spend(Duration.ofHours(2));

            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofHours(74));
            assertThat(clock.instant()).isEqualTo(VirtualTime.now()).isEqualTo(begin.plus(Duration.ofHours(74)));
            assertThat(UNLIMITED.map(List.of(1), task -> clock.instant())).containsExactly(clock.instant());
        });
    }

    @Test
    void timers_become_due_while_a_task_computes() throws InterruptedException {
        VirtualTime.run(() -> assertThatThrownBy(() -> UNLIMITED
                        .withTimeout(Duration.ofSeconds(1))
                        .forEach(List.of(1), task -> {
                            VirtualTime.spend(Duration.ofSeconds(5));
                            Context.sleep(Duration.ofSeconds(5));
                        }))
                .isInstanceOf(DeadlineExceededException.class));
    }

    @Test
    void threads_from_the_VirtualTime_factory_use_the_virtual_clock() throws InterruptedException {
        VirtualTime.run(() -> {
            var context = Context.current().withCancel();
            Thread canceller = VirtualTime.threads().newThread(() -> {
                assertThat(catchThrowable(() -> Context.sleep(Duration.ofSeconds(30)))).isNull();
                context.cancel(new IOException("from outside"));
            });
            canceller.start();

            Throwable thrown =
                    catchThrowable(() -> context.run(() -> UNLIMITED.forEach(List.of(1), task -> Context.sleep(Duration.ofDays(1)))));

            assertThat(thrown).isInstanceOf(CancelledException.class).hasRootCauseMessage("from outside");
            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofSeconds(30));
        });
    }

    @Test
    void P11_the_block_inherits_the_context_class_loader_but_not_thread_locals() throws Exception {
        var local = new InheritableThreadLocal<String>();
        local.set("the caller's");

        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try (var loader = new URLClassLoader(new URL[0])) {
            Thread.currentThread().setContextClassLoader(loader);

            VirtualTime.run(() -> {
                assertThat(local.get()).isNull();
                assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(loader);
            });
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    /** JDK timed waits, such as {@code Thread.sleep}, use the real clock. */
    @Test
    void a_real_time_wait_works_and_is_mentioned_in_a_later_failure() {
        assertThatThrownBy(() -> VirtualTime.run(() -> {
                    UNLIMITED.forEach(List.of(300, 400), millis -> Thread.sleep(millis)); // long enough for the scheduler to notice
                    throw new IOException("after all");
                }))
                .hasMessage("after all")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()[0])
                        .message()
                        .contains("the schedule may differ because all")
                        .contains("VirtualTimeRunTest")
                        .contains("use Context.sleep in test doubles"));
    }

    @Test
    void a_long_wait_in_real_time_is_not_reported_as_a_deadlock() throws InterruptedException {
        String woken = VirtualTime.call(() -> {
            Thread.sleep(1_500); // exceeds the scheduler's 1 s wait for a sleeping thread, after which the scheduler checks for timers
            return "woken";
        });

        assertThat(woken).isEqualTo("woken");
    }

    @Test
    void a_virtual_deadline_expires_even_while_tasks_wait_in_real_time() {
        assertThatThrownBy(() -> VirtualTime.run(() -> UNLIMITED
                        .withTimeout(Duration.ofDays(1))
                        .forEach(List.of(1, 2), task -> Thread.sleep(Duration.ofDays(2)))))
                .isInstanceOf(DeadlineExceededException.class);
    }

    @Test
    void blocks_cannot_be_nested() {
        assertThatThrownBy(() -> VirtualTime.run(() -> VirtualTime.run(() -> {})))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("VirtualTime.run cannot be nested: this code is already running in virtual time");
    }

    @Test
    void VirtualTime_accessors_throw_outside_a_block() {
        assertThatThrownBy(VirtualTime::elapsed)
                .isInstanceOf(IllegalStateException.class)
                .hasMessageStartingWith("VirtualTime.elapsed was called outside of virtual time; call it in the block");
        assertThatThrownBy(VirtualTime::threads).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void spend_rejects_a_negative_duration() {
        assertThatThrownBy(() -> VirtualTime.run(() -> VirtualTime.spend(Duration.ofSeconds(-1))))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("VirtualTime.spend(PT-1S): the duration must not be negative");
    }

    @Test
    void two_thousand_sleepers_wake_up_one_by_one() throws InterruptedException {
        List<Integer> tasks = IntStream.range(0, 2_000).boxed().toList();
        VirtualTime.run(() -> {
            UNLIMITED.forEach(tasks, task -> Context.sleep(Duration.ofMillis(task)));

            assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofMillis(1_999));
        });
    }
}
