package dev.braid.regression;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.Observer;
import dev.braid.Outcome;
import dev.braid.Simulation;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An unlimited run answered an observer's backpressure by starting another thread for each task. */
class SlowObserverTest {

    /** Takes a second to record each task. */
    private static final class SlowObserver implements Observer {

        final AtomicInteger blocked = new AtomicInteger();
        final AtomicInteger maxBlocked = new AtomicInteger();

        @Override
        public void taskEnded(Task task, Outcome<?> outcome, Duration elapsed) {
            maxBlocked.accumulateAndGet(blocked.incrementAndGet(), Math::max);
            try {
                Simulation.sleep(1);
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            blocked.decrementAndGet();
        }
    }

    @Test
    void P8_threads_do_not_pile_up_in_a_slow_observer() {
        Simulation.inOrder(0, _ -> {
            var observer = new SlowObserver();

            FanOut.unlimited().withObserver(observer).forEach(IntStream.range(0, 5_000).iterator(), _ -> {});

            assertThat(observer.maxBlocked).hasValueBetween(256, 500);
        });
    }

    @Test
    void P10_the_remaining_tasks_all_start_once_the_observer_has_caught_up() {
        Simulation.inOrder(0, _ -> {
            var running = new AtomicInteger();
            var maxRunning = new AtomicInteger();

            FanOut.unlimited().withObserver(new SlowObserver()).forEach(IntStream.range(0, 4_000).boxed().toList(), task -> {
                if (task >= 2_000) {
                    maxRunning.accumulateAndGet(running.incrementAndGet(), Math::max);
                    Simulation.sleep(100);
                    running.decrementAndGet();
                }
            });

            assertThat(maxRunning).hasValue(2_000);
        });
    }
}
