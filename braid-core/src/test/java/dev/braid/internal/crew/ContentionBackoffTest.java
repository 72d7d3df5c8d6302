package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ContentionBackoffTest {

    private static final long MICRO = 1_000;

    /** The working time between two checks. */
    private static final long STRIDE = 20 * MICRO;

    private final ContentionBackoff contention = new ContentionBackoff();
    private long now = 1;
    private double claimed;

    private final Source source = new NoWork() {
        @Override
        public long claimed() {
            return (long) claimed;
        }
    };

    /**
     * Simulates one millisecond of work, and returns how long the worker paused. The arguments are the crew's throughput while this worker
     * is running and while it is paused.
     */
    private long pausedNanos(double tasksPerMicroTogether, double tasksPerMicroAlone) {
        long end = now + 1_000 * MICRO;
        long paused = 0;
        while (now < end) {
            advance(STRIDE, tasksPerMicroTogether);
            long pause = contention.pauseNanos(now, source);
            if (pause > 0) {
                advance(pause, tasksPerMicroAlone);
                contention.endPause(now, source);
                paused += pause;
            }
        }
        return paused;
    }

    private void advance(long nanos, double tasksPerMicro) {
        now += nanos;
        claimed += tasksPerMicro * nanos / MICRO;
    }

    @Test
    void a_thread_that_slows_others_down_pauses_most_of_the_time() {
        pausedNanos(4, 20);

        assertThat(pausedNanos(4, 20)).isGreaterThan(700 * MICRO);
    }

    @Test
    void a_thread_that_adds_throughput_rarely_pauses() {
        for (int millis = 0; millis < 20; millis++) {
            pausedNanos(4, 2);
        }

        assertThat(pausedNanos(4, 2)).isLessThanOrEqualTo(100 * MICRO);
    }

    @Test
    void threads_with_longer_tasks_never_pause() {
        assertThat(pausedNanos(0.4, 20)).isZero();
    }

    @Test
    void only_one_thread_pauses_at_a_time() {
        advance(STRIDE, 4);
        contention.pauseNanos(now, source);
        advance(10 * STRIDE, 4);
        assertThat(contention.pauseNanos(now, source)).isPositive();

        advance(10 * STRIDE, 4);

        assertThat(contention.pauseNanos(now, source)).isZero();
    }
}
