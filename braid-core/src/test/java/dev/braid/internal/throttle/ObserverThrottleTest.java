package dev.braid.internal.throttle;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.support.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ObserverThrottleTest {

    private static final List<Integer> TASKS = IntStream.range(0, 600).boxed().toList();

    /** Takes a second to record each task. */
    private static final class SlowObserver implements Observer {

        final AtomicInteger maxBlocked = new AtomicInteger();
        private final AtomicInteger blocked = new AtomicInteger();
        private final Simulation simulation;
        private final Consumer<Runnable> runWait;

        SlowObserver(Simulation simulation, Consumer<Runnable> runWait) {
            this.simulation = simulation;
            this.runWait = runWait;
        }

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            runWait.accept(() -> {
                maxBlocked.accumulateAndGet(blocked.incrementAndGet(), Math::max);
                simulation.sleepUninterruptibly(1);
                blocked.decrementAndGet();
            });
        }
    }

    @Test
    void P8_an_unlimited_run_does_not_replace_threads_that_are_throttled_by_an_observer() {
        Simulation.withSchedule(0, simulation -> {
            var observer = new SlowObserver(simulation, ObserverThrottle::holdBackRun);

            FanOut.unlimited().withObserver(observer).forEach(TASKS, _ -> {});

            assertThat(observer.maxBlocked).hasValueLessThan(200);
        });
    }

    @Test
    void an_observer_that_is_merely_slow_delays_no_task() {
        Simulation.withSchedule(0, simulation -> {
            FanOut.unlimited().withObserver(new SlowObserver(simulation, Runnable::run)).forEach(TASKS, _ -> {});

            assertThat(simulation.seconds()).isEqualTo(1);
        });
    }

    @Test
    void P10_all_remaining_tasks_start_once_the_observer_has_caught_up() {
        Simulation.inFewSchedules(simulation -> {
            var running = new AtomicInteger();
            var maxRunning = new AtomicInteger();

            FanOut.unlimited().withObserver(new SlowObserver(simulation, ObserverThrottle::holdBackRun)).forEach(TASKS, task -> {
                if (task >= 300) {
                    maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                    Simulation.sleep(10_000);
                    running.decrementAndGet();
                }
            });

            assertThat(maxRunning).hasValue(300);
        });
    }

    @Test
    void an_observer_gets_the_grace_period_of_its_run() throws Exception {
        assertThat(FanOut.limit(1).withGrace(ofSeconds(7)).call(ObserverThrottle::graceNanos)).isEqualTo(7_000_000_000L);
        assertThat(ObserverThrottle.graceNanos()).isEqualTo(5_000_000_000L);
    }
}
