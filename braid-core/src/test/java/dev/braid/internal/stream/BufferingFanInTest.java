package dev.braid.internal.stream;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.crew.CrewControl;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.host.Host;
import dev.braid.support.ManualHost;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Tests when a parked reader is woken. While the reader is parked, results arrive one at a time until one of them wakes the reader. */
class BufferingFanInTest {

    @Test
    void with_short_tasks_a_platform_thread_reader_is_woken_once_the_window_is_over_half_full() throws Exception {
        assertThat(new Run(new Window(4, true), 4_000).settledBatch(Thread.ofPlatform())).isEqualTo(3);
        assertThat(new Run(new Window(16, true), 4_000).settledBatch(Thread.ofPlatform())).isEqualTo(9);
    }

    @Test
    void a_batch_may_be_larger_than_the_initial_buffer_of_an_unlimited_run() throws Exception {
        assertThat(new Run(new Window(256, false), 4_000).settledBatch(Thread.ofPlatform())).isEqualTo(129);
    }

    @Test
    void a_virtual_thread_reader_is_woken_for_each_result_unless_the_window_has_grown() throws Exception {
        assertThat(new Run(new Window(16, true), 4_000).settledBatch(Thread.ofVirtual())).isOne();
        assertThat(new Run(Window.elastic(4, true), 80_000).settledBatch(Thread.ofVirtual())).isEqualTo(12);
    }

    @Test
    void results_of_long_tasks_are_not_delayed() throws Exception {
        assertThat(new Run(new Window(16, true), 100_000).settledBatch(Thread.ofPlatform())).isOne();
        assertThat(new Run(Window.elastic(4, true), 1_000_000).settledBatch(Thread.ofPlatform())).isOne();
    }

    @Test
    void results_are_not_delayed_if_the_source_is_the_bottleneck() throws Exception {
        var run = new Run(Window.elastic(4, true), 80_000);
        run.hasTask = false;

        assertThat(run.settledBatch(Thread.ofPlatform())).isOne();
    }

    @Test
    void results_are_not_delayed_if_the_reader_is_as_slow_as_a_task() throws Exception {
        var run = new Run(new Window(16, true), 4_000);
        run.readerNanos = 4_000;

        assertThat(run.settledBatch(Thread.ofPlatform())).isOne();
    }

    @Test
    void results_are_not_delayed_if_there_are_idle_cpus() throws Exception {
        var run = new Run(new Window(16, true), 4_000);
        run.carriers = 64;

        assertThat(run.settledBatch(Thread.ofPlatform())).isOne();
    }

    @Test
    void an_incomplete_batch_is_delivered_within_a_millisecond() throws Exception {
        assertThat(batchCutShortBy(run -> run.advance(Duration.ofMillis(1))).batch).isOne();
    }

    @Test
    void an_incomplete_batch_is_delivered_when_a_worker_finds_no_task() throws Exception {
        assertThat(batchCutShortBy(run -> run.results.onNoTask()).batch).isOne();
    }

    @Test
    void a_batch_that_was_cut_short_does_not_shorten_later_batches() throws Exception {
        Run run = batchCutShortBy(cut -> cut.results.onNoTask());
        run.afterResult = _ -> {};

        assertThat(run.read(Thread.ofPlatform(), 1)).isEqualTo(9);
    }

    @Test
    void P1_no_timer_outlives_the_run() throws Exception {
        var run = new Run(new Window(16, true), 4_000);
        run.settledBatch(Thread.ofPlatform());
        assertThat(run.pendingTimers()).isOne();

        run.results.onClosed();

        assertThat(run.pendingTimers()).isZero();
    }

    @Test
    void the_timer_stops_while_nobody_reads() throws Exception {
        var run = new Run(new Window(16, true), 4_000);
        run.settledBatch(Thread.ofPlatform());

        run.advance(Duration.ofMillis(2));

        assertThat(run.pendingTimers()).isZero();
    }

    private static Run batchCutShortBy(Consumer<Run> event) throws Exception {
        var run = new Run(new Window(16, true), 4_000);
        assertThat(run.settledBatch(Thread.ofPlatform())).isEqualTo(9);
        run.afterResult = event;
        run.read(Thread.ofPlatform(), 1);
        return run;
    }

    /** A fake that acts as both the host and a crew of two workers. */
    private static final class Run extends ManualHost implements CrewControl {

        final BufferingFanIn<Integer> results;
        final long taskNanos;
        boolean hasTask = true;
        int carriers = 2;
        long readerNanos;
        Consumer<Run> afterResult = _ -> {};
        int batch;
        private boolean woken;
        private long time;
        private int put;
        private int taken;

        Run(Window window, long taskNanos) {
            this.taskNanos = taskNanos;
            this.results = new BufferingFanIn<>(window, true) {
                @Override
                public void onSucceeded(Object task, long index, Integer value) {
                    put(index, value);
                }

                @Override
                void wake() {
                    woken = true;
                }
            };
            results.attachCrew(this);
            window.recordTaskNanos(taskNanos);
            window.resize();
            window.resize();
        }

        int settledBatch(Thread.Builder reader) throws Exception {
            return read(reader, 20);
        }

        /** Reads whole batches, and returns the size of the last batch. */
        int read(Thread.Builder reader, int batches) throws Exception {
            var reading = new FutureTask<>(() -> {
                for (int i = 0; i < batches; i++) {
                    do {
                        assertThat(results.take(() -> {}, () -> {})).isEqualTo(taken++);
                        time += readerNanos;
                    } while (taken < put);
                }
                return batch;
            });
            reader.start(reading);
            return reading.get();
        }

        @Override
        public void parkForTasks(Object blocker) {
            woken = false;
            for (batch = 0; !woken; batch++) {
                assertThat((long) batch).as("results before the reader is woken").isLessThan(results.window().size());
                time += taskNanos / limit();
                results.onSucceeded(put, put, put);
                put++;
                afterResult.accept(this);
            }
        }

        @Override
        public long workNanos() {
            return time;
        }

        @Override
        public int carriers() {
            return carriers;
        }

        @Override
        public boolean hasTask() {
            return hasTask;
        }

        @Override
        public int limit() {
            return 2;
        }

        @Override
        public boolean isAtLimit() {
            return true;
        }

        @Override
        public Host host() {
            return this;
        }

        @Override
        public void ensureWorkers() {}

        @Override
        public void lendSlot() {}

        @Override
        public void takeBackSlot() {}
    }
}
