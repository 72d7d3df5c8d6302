package dev.braid.test;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Leaks and deadlocks are reported, in virtual time and in real time. */
@Tag("slow")
class LeakTest {

    private static final FanOut POLICY = FanOut.limit(2).withName("strand");

    @Test
    void a_deadlock_is_reported_with_the_stacks_of_all_waiting_threads() {
        assertThatThrownBy(() -> VirtualTime.run(() -> {
                    Context.sleep(Duration.ofSeconds(90));
                    POLICY.forEach(List.of(1, 2), task -> new CountDownLatch(1).await());
                }))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith(
                        "virtual time: deadlock: no thread can run and no timer is pending; at 1 min 30 s these threads are waiting:\n")
                .hasMessageContaining("    caller, WAITING\n")
                .hasMessageContaining("    strand/0, WAITING\n")
                .hasMessageContaining("    strand/1, WAITING\n")
                .hasMessageContaining("CountDownLatch.await")
                .hasMessageContaining("LeakTest.lambda$a_deadlock_is_reported")
                .satisfies(thrown -> assertThat(thrown.getStackTrace()[0].getClassName()).isEqualTo(Schedule.class.getName()))
                .satisfies(thrown -> assertThat(thrown.getSuppressed()[0]).hasMessageContaining("-Dbraid.seed="));
    }

    @Test
    void a_thread_that_outlives_the_block_is_reported() {
        assertThatThrownBy(() -> VirtualTime.run(
                        () -> VirtualTime.threads().newThread(LockSupport::park).start()))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("virtual time: 1 thread leaked, still waiting after the block finished:\n    thread-1, WAITING\n");
    }

    @Test
    void P1_a_stream_that_is_not_closed_is_reported() {
        assertThatThrownBy(() -> VirtualTime.run(LeakTest::openStream))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("2 threads leaked")
                .hasMessageContaining("strand/1")
                .hasMessageContaining("strand/2");
    }

    @Test
    void the_idle_workers_of_a_stalled_stream_are_not_reported_as_leaked() {
        assertThatCode(() -> VirtualTime.call(() -> stallStream(POLICY))).doesNotThrowAnyException();
    }

    @Test
    void a_deadlock_report_omits_idle_workers() {
        assertThatThrownBy(() -> VirtualTime.run(
                        () -> Pipeline.range(0, 100).parallel(POLICY, task -> task).forEach(_ -> new CountDownLatch(1).await())))
                .hasMessageContaining("CountDownLatch.await")
                .hasMessageNotContaining("strand");
    }

    @Test
    void a_timer_that_is_not_cancelled_is_reported() {
        assertThatThrownBy(() -> VirtualTime.run(
                        () -> Context.current().withTimeout(Duration.ofHours(1)).onCancel(cause -> {})))
                .isInstanceOf(AssertionError.class)
                .hasMessageStartingWith("virtual time: 1 timer leaked, still pending after the block finished");
    }

    @Test
    void leaks_are_added_as_suppressed_exceptions_if_the_block_throws() {
        Throwable thrown = catchThrowable(() -> VirtualTime.run(() -> {
            VirtualTime.threads().newThread(LockSupport::park).start();
            throw new IOException("broken");
        }));

        assertThat(thrown).hasMessage("broken");
        assertThat(thrown.getSuppressed()).hasSize(2);
        assertThat(thrown.getSuppressed()[0]).hasMessageContaining("1 thread leaked");
        assertThat(thrown.getSuppressed()[1]).hasMessageContaining("-Dbraid.seed=");
    }

    @Test
    void an_exception_with_suppression_disabled_is_thrown_unchanged() {
        var bare = new RuntimeException("bare", null, false, false) {
            private static final long serialVersionUID = 1;
        };

        assertThat(catchThrowable(() -> VirtualTime.run(() -> {
            throw bare;
        }))).isSameAs(bare);
    }

    // In real time

    @Test
    void P1_in_real_time_finished_runs_leak_nothing() throws Exception {
        for (int round = 0; round < 50; round++) {
            assertNothingLeaks(() -> {
                POLICY.withTimeout(Duration.ofHours(1)).forEach(IntStream.range(0, 100).boxed().toList(), task -> {});
                FanOut.unlimited().firstSuccess(List.of(1, 2, 3), task -> task);
                assertThatThrownBy(() -> FanOut.unlimited().forEach(List.of(1, 2, 3), task -> {
                            if (task == 2) {
                                throw new IOException("broken");
                            }
                            Context.sleep(Duration.ofHours(1));
                        }))
                        .isInstanceOf(IOException.class);
            });
        }
    }

    @Test
    void in_real_time_leaks_are_reported() throws Exception {
        var open = new AtomicReference<OpenStream>();
        try {
            assertThatThrownBy(() -> assertNothingLeaks(() -> {
                        Context.current().withTimeout(Duration.ofHours(1)).onCancel(cause -> {});
                        open.set(openStream());
                    }))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageStartingWith("the block finished, but leaked the following:\nthreads: 2\n    strand")
                    .hasMessageContaining("timers that were not cancelled: 1");
        } finally {
            open.get().stream().close();
        }
    }

    @Test
    void in_real_time_idle_workers_are_not_reported_as_leaked() {
        for (FanOut policy : List.of(POLICY, POLICY.forComputing())) {
            var open = new AtomicReference<OpenStream>();

            assertThatCode(() -> assertNothingLeaks(() -> open.set(stallStream(policy)))).doesNotThrowAnyException();

            open.get().stream().close();
        }
    }

    @Test
    void in_real_time_leaks_are_added_as_suppressed_exceptions_if_the_block_throws() {
        assertThatThrownBy(() -> assertNothingLeaks(() -> {
                    Context.current().withTimeout(Duration.ofHours(1)).onCancel(cause -> {});
                    throw new IOException("broken");
                }))
                .isInstanceOf(IOException.class)
                .hasMessage("broken")
                .satisfies(thrown -> assertThat(thrown.getSuppressed()).singleElement()
                        .extracting(Throwable::getMessage).asString().contains("timers that were not cancelled: 1"));
    }

    @Test
    void assertNothingLeaks_also_works_in_virtual_time() throws Exception {
        VirtualTime.explore(50, () -> {
            assertNothingLeaks(() -> {
                POLICY.forEach(List.of(1, 2, 3), task -> Context.sleep(Duration.ofMinutes(task)));
                assertThat(VirtualTime.elapsed()).isEqualTo(Duration.ofMinutes(4));
            });
            OpenStream[] open = new OpenStream[1];
            assertThatThrownBy(() -> assertNothingLeaks(() -> open[0] = openStream()))
                    .isInstanceOf(AssertionError.class)
                    .hasMessageContaining("threads: 2");
            open[0].stream().close();
        });
    }

    @Test
    void assertNothingLeaks_is_rejected_inside_a_task() {
        assertThatThrownBy(() -> POLICY.forEach(List.of(1), task -> assertNothingLeaks(() -> {})))
                .isInstanceOf(IllegalStateException.class)
                .hasMessage("assertNothingLeaks cannot be called inside a task or Context.call; wrap the whole run");
    }

    /**
     * A stream whose threads wait forever. The iterator is kept reachable, because Braid cancels the run if the iterator is
     * garbage-collected.
     */
    private record OpenStream(Stream<Integer> stream, Iterator<Integer> reader) {}

    /**
     * Returns an open stream that has stalled because its window is full. The tasks take long enough that, under {@code forComputing()},
     * the workers move to platform threads.
     */
    private static OpenStream stallStream(FanOut policy) throws InterruptedException {
        Stream<Integer> stream = policy.withWindow(4).stream(Stream.generate(() -> 2), millis -> {
            Context.sleep(Duration.ofMillis(millis));
            return millis;
        });
        Iterator<Integer> reader = stream.iterator();
        assertThat(reader).hasNext();
        Context.sleep(Duration.ofMillis(10)); // lets the running tasks finish, because virtual time stops when the block returns
        return new OpenStream(stream, reader);
    }

    private static OpenStream openStream() {
        Iterator<Integer> endless = Stream.iterate(0, i -> i + 1).iterator();
        Stream<Integer> stream = POLICY.stream(endless, task -> {
            if (task > 0) {
                new CountDownLatch(1).await();
            }
            return task;
        });
        Iterator<Integer> reader = stream.iterator();
        assertThat(reader.next()).isZero();
        return new OpenStream(stream, reader);
    }
}
