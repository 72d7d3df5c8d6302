package dev.braid.forms;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import java.util.Iterator;
import java.util.NoSuchElementException;
import org.junit.jupiter.api.Test;

/**
 * A thread that blocks in an iterator may have reserved a whole batch of tasks. Spare workers must not treat the reserved tasks as
 * available work. Otherwise, each spare worker would start a successor, find no task and exit, creating about a million threads in three
 * seconds.
 */
class WaitingSourceTest {

    private static final int SHORT_TASKS = 20_000;
    private static final int TURNS = 200;

    @Test
    void P8_a_run_does_not_keep_starting_threads_while_its_source_blocks_after_many_short_tasks() throws Exception {
        var source = new ShortTasksThenWait();

        FanOut.unlimited().forEach(source, task -> {});

        assertThat(source.startedMeanwhile).isLessThan(10);
    }

    /**
     * An iterator that returns many short tasks and then stalls in {@code hasNext}. To stall, the iterator starts and joins a series of
     * threads. This gives the run's own threads a chance to execute.
     */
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

        /** Returns the number of threads that this JVM has created, relying on thread IDs being consecutive. */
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
