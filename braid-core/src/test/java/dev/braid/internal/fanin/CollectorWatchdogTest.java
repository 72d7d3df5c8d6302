package dev.braid.internal.fanin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.host.Host;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.stream.Collector;
import org.junit.jupiter.api.Test;

/**
 * On a busy machine, the thread that passes results to the collector may stall at any point. A slot that is lent during the stall must
 * always be taken back. Otherwise a fifth task could run under {@code limit(4)}.
 */
class CollectorWatchdogTest {

    private static final int WINDOW = 8;

    /** A fake crew that counts lent slots, and advances the clock in its callbacks to simulate a stalled thread. */
    private static final class SlowCrew implements CrewControl {

        private final ManualHost host = new ManualHost();
        private final CollectorFanIn<Integer, Integer, int[], int[]> fanIn;
        private int lentSlots;
        private int maxLentSlots;
        private int stalls;

        SlowCrew() {
            fanIn = new CollectorFanIn<>(
                    new Window(WINDOW, true), ResultMapper.values(), Collector.of(() -> new int[0], (_, _) -> stall(), (a, _) -> a));
            fanIn.attach(new NoControl());
            fanIn.attachCrew(this);
        }

        /** Simulates a stall during which another thread hits the concurrency limit and the timer fires several times. */
        private void stall() {
            stalls++;
            fanIn.onLimitReached();
            host.advance(Duration.ofSeconds(1));
        }

        @Override
        public void ensureWorkers() {
            stall();
        }

        @Override
        public void lendSlot() {
            maxLentSlots = Math.max(maxLentSlots, ++lentSlots);
        }

        @Override
        public void takeBackSlot() {
            lentSlots--;
            stall();
        }

        @Override
        public boolean hasTask() {
            return true;
        }

        @Override
        public int limit() {
            return 1;
        }

        @Override
        public boolean isAtLimit() {
            return true;
        }

        @Override
        public Host host() {
            return host;
        }
    }

    private static final class NoControl implements FanIn.Control {

        @Override
        public void addThrownByCancelled(Throwable thrown) {}

        @Override
        public void fail(Throwable failure) {
            throw new AssertionError(failure);
        }

        @Override
        public boolean tolerates(Throwable failure) {
            return false;
        }

        @Override
        public boolean cancelRest() {
            return false;
        }

        @Override
        public int attempts() {
            return 1;
        }
    }

    @Test
    void P8_a_slot_lent_during_a_slow_collector_call_is_taken_back_before_the_next_task() {
        var crew = new SlowCrew();

        crew.fanIn.onSucceeded("task", 0, 0);

        assertThat(crew.stalls).as("stalls: in the collector, and after the slot was taken back").isGreaterThanOrEqualTo(2);
        assertThat(crew.maxLentSlots).isEqualTo(1);
        assertThat(crew.lentSlots).isZero();
    }

    @Test
    void P8_only_one_slot_is_lent_even_if_the_delivering_thread_stalls_while_starting_threads() {
        var crew = new SlowCrew();
        crew.fanIn.window().roomAfter(WINDOW); // simulates a thread finding the window full, so that delivering a result starts new threads

        crew.fanIn.onSucceeded("task", 0, 0);

        assertThat(crew.stalls)
                .as("stalls: in the collector, while starting threads, and after reclaiming the slot").isGreaterThanOrEqualTo(3);
        assertThat(crew.maxLentSlots).isEqualTo(1);
        assertThat(crew.lentSlots).isZero();
    }
}
