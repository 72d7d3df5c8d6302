package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/**
 * A thread that waited in an iterator had reserved a whole batch of tasks. So each spare worker found no task and ended, but started the
 * next because tasks were reserved: a million threads in three seconds. Found by random runs.
 */
class WaitingSourceTest {

    private static final int SHORT_TASKS = 20_000;
    private static final int TURNS = 200;

    @Test
    void P8_a_source_that_waits_after_many_short_tasks_starts_no_threads_meanwhile() throws Exception {
        var source = new ShortTasksThenWait();

        FanOut.unlimited().forEach(source, task -> {});

        assertThat(source.startedMeanwhile).isLessThan(10);
    }

    /** Returns short tasks, then waits for a number of threads, one after the other, so that the run's threads can run in between. */
    private static final class ShortTasksThenWait implements Iterator<Integer> {
        private int next;
        private long startedMeanwhile;

        @Override
        public boolean hasNext() {
            if (next == SHORT_TASKS) {
                long before = threadsMade();
                for (int turn = 0; turn < TURNS; turn++) {
                    join(Thread.ofVirtual().start(() -> {}));
                }
                startedMeanwhile = threadsMade() - before - TURNS - 1;
            }
            return next < SHORT_TASKS;
        }

        @Override
        public Integer next() {
            if (next == SHORT_TASKS) {
                throw new NoSuchElementException();
            }
            return next++;
        }

        /** Returns how many threads this JVM has created: their ids are consecutive. */
        private static long threadsMade() {
            return Thread.ofVirtual().unstarted(() -> {}).threadId();
        }

        private static void join(Thread thread) {
            try {
                thread.join();
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
        }
    }
}
