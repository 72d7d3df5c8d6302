package dev.braid.forms;

import static dev.braid.support.Blocking.awaitOrFail;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.internal.host.Timer;
import dev.braid.support.ManualHost;
import dev.braid.support.Observers;
import dev.braid.support.Polling;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.Collector;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** {@code collect} runs its collector on the tasks' threads, but time spent in the collector does not count toward any task. */
class CollectorTimeTest {

    private static final int TASKS = 12;

    /** Returns a collector that adds up the results and passes each result to the {@code with} callback. */
    private static Collector<Integer, int[], Integer> summing(Consumer<Integer> with) {
        return Collector.of(
                () -> new int[1],
                (sum, i) -> {
                    with.accept(i);
                    sum[0] += i;
                },
                (sum, _) -> sum,
                sum -> sum[0]);
    }

    private static void sleep(int seconds) {
        try {
            Simulation.sleep(seconds);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void P4_a_collector_may_wait_for_a_later_task_at_limit_1() {
        Simulation.inManySchedules(_ -> {
            var second = new CountDownLatch(1);

            Integer sum = FanOut.limit(1).collect(
                    List.of(1, 2),
                    i -> {
                        if (i == 2) {
                            second.countDown();
                        }
                        return i;
                    },
                    summing(i -> {
                        if (i == 1) {
                            awaitOrFail(second);
                        }
                    }));

            assertThat(sum).isEqualTo(3);
        });
    }

    @Test
    void P8_a_slow_collector_does_not_take_a_slot() {
        Simulation.inManySchedules(simulation -> {
            var running = new AtomicInteger();
            var peak = new AtomicInteger();

            FanOut.limit(2).withWindow(TASKS).collect(
                    IntStream.range(0, TASKS).boxed().toList(),
                    i -> {
                        peak.accumulateAndGet(running.incrementAndGet(), Math::max);
                        Simulation.sleep(1);
                        running.decrementAndGet();
                        return i;
                    },
                    summing(i -> {
                        if (i == 0) {
                            sleep(TASKS / 2 - 1);
                            simulation.note("first");
                        }
                    }));
            simulation.note("all");

            assertThat(peak).hasValue(2);
            assertThat(simulation.notes()).containsExactly("all at 6", "first at 6");
        });
    }

    @Test
    void P11_the_elapsed_time_of_a_task_excludes_the_collector() {
        Simulation.inManySchedules(_ -> {
            List<Duration> took = new ArrayList<>();
            Observer observer = Observers.ofTasks(_ -> new Observer.OfTask() {
                @Override
                public void ended(Outcome<?> outcome, Duration elapsed) {
                    took.add(elapsed);
                }
            });

            FanOut.limit(2).withObserver(observer).collect(
                    List.of(1, 2, 3),
                    i -> {
                        Simulation.sleep(1);
                        return i;
                    },
                    summing(_ -> sleep(5)));

            assertThat(took).containsExactly(ofSeconds(1), ofSeconds(1), ofSeconds(1));
        });
    }

    /**
     * The first timer fires and schedules the next timer before the original scheduling thread has stored a reference to the first timer.
     */
    @Test
    void P5_no_timer_outlives_the_run_even_if_a_timer_fires_while_being_scheduled() throws InterruptedException {
        var host = new ManualHost() {
            private final AtomicReference<@Nullable Thread> clock = new AtomicReference<>();

            @Override
            public Timer schedule(long delayNanos, Runnable action) {
                Timer timer = super.schedule(delayNanos, action);
                Thread timerThread = Thread.ofPlatform().unstarted(() -> advance(Duration.ofNanos(delayNanos)));
                if (clock.compareAndSet(null, timerThread)) {
                    timerThread.start();
                    while (timerThread.isAlive() && timerThread.getState() != Thread.State.BLOCKED) {
                        Thread.onSpinWait();
                    }
                }
                return timer;
            }
        };

        host.run(() -> FanOut.limit(1).collect(List.of(1), i -> i, summing(_ -> {})));

        Objects.requireNonNull(host.clock.get()).join();
        assertThat(host.pendingTimers()).isZero();
    }

    /** The worker is paused while it cancels the timer, so the caller finds the run finished and does not wait to be woken. */
    @Test
    void P5_no_timer_outlives_the_run_even_if_the_caller_overtakes_the_last_worker() throws InterruptedException {
        Thread caller = Thread.currentThread();
        var cancelling = new CountDownLatch(1);
        var counted = new CountDownLatch(1);
        var host = new ManualHost() {
            @Override
            public ThreadFactory threads(String name) {
                return work -> new Thread(work) {
                    @Override
                    public void start() {
                        super.start();
                        awaitOrFail(cancelling);
                    }
                };
            }

            @Override
            public Timer schedule(long delayNanos, Runnable action) {
                Timer timer = super.schedule(delayNanos, action);
                return () -> {
                    cancelling.countDown();
                    while (!caller.equals(Thread.currentThread()) && counted.getCount() > 0 && caller.getState() != Thread.State.BLOCKED) {
                        Polling.pause();
                    }
                    timer.cancel();
                };
            }
        };

        host.run(() -> FanOut.limit(1).collect(List.of(1), i -> i, summing(_ -> {})));
        int pending = host.pendingTimers();
        counted.countDown();

        assertThat(pending).isZero();
    }
}
