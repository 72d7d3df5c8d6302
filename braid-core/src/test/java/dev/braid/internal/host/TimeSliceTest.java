package dev.braid.internal.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeSliceTest {

    private static final long MILLI = 1_000_000;
    private static final long START = 1;

    private final TimeSlice slice = new TimeSlice();
    private long now = START;

    @Test
    void a_time_slice_is_used_up_after_two_milliseconds() {
        slice.recordReading(START);

        assertThat(slice.recordReading(START + 2 * MILLI - 1)).isFalse();
        assertThat(slice.recordReading(START + 2 * MILLI)).isTrue();
    }

    /**
     * If time spent yielding counted, a worker that waited a long time for a carrier would yield again after its next task. The worker's
     * run could then get far less than a fair share of CPU time.
     */
    @Test
    void time_spent_yielding_does_not_count_toward_the_next_slice() {
        slice.recordReading(START);
        slice.recordReading(START + 2 * MILLI);

        slice.restartAt(START + 12 * MILLI);

        assertThat(slice.recordReading(START + 14 * MILLI - 1)).isFalse();
        assertThat(slice.recordReading(START + 14 * MILLI)).isTrue();
    }

    /** If time spent yielding counted, a worker that resumed late would mistake its short tasks for long tasks. */
    @Test
    void time_spent_yielding_does_not_count_toward_task_duration() {
        slice.recordReading(START);
        for (int tenths = 1; tenths <= 20; tenths++) {
            slice.recordReading(START + tenths * MILLI / 10_000);
        }
        int batchSize = slice.batchSize();

        slice.restartAt(START + 12 * MILLI);
        slice.recordReading(START + 12 * MILLI + 100);

        assertThat(batchSize).isGreaterThan(1);
        assertThat(slice.batchSize()).isGreaterThanOrEqualTo(batchSize);
    }

    @Test
    void a_batch_takes_at_most_a_tenth_of_a_millisecond() {
        assertThat(batchSizeAfter(20, 30_000)).isEqualTo(3);
        assertThat(batchSizeAfter(20, 100_000)).isEqualTo(1);
        assertThat(batchSizeAfter(20, 10_000_000)).as("the batch size for tasks longer than the time slice").isEqualTo(1);
    }

    @Test
    void the_batch_size_at_most_doubles_with_each_clock_reading() {
        assertThat(batchSizeAfter(0, 1)).isEqualTo(1);
        assertThat(batchSizeAfter(1, 1)).isEqualTo(2);
        assertThat(batchSizeAfter(2, 0)).isEqualTo(4);
        assertThat(batchSizeAfter(20, 1)).isEqualTo(1024);
    }

    /** Reading the clock costs more than a trivial task. */
    @Test
    void the_clock_is_read_less_and_less_often_while_tasks_are_short() {
        assertThat(strideLengths(24_999, 9)).containsExactly(1, 1, 2, 4, 8, 16, 32, 64, 64);
    }

    @Test
    void the_clock_is_read_more_often_when_tasks_become_long() {
        strideLengths(0, 4);

        assertThat(strideLengths(50_001, 5)).containsExactly(8, 4, 2, 1, 1);
    }

    @Test
    void the_clock_is_read_at_a_steady_rate_for_medium_length_tasks() {
        strideLengths(0, 3);

        assertThat(strideLengths(25_000, 2)).containsExactly(4, 4);
        assertThat(strideLengths(50_000, 2)).containsExactly(4, 4);
    }

    private static int batchSizeAfter(int strides, long nanosEach) {
        var slice = new TimeSlice();
        for (int ended = 0; ended <= strides; ended++) {
            slice.recordReading(START + ended * nanosEach);
        }
        return slice.batchSize();
    }

    /** Returns the number of tasks in each of the next {@code strides} strides. Each stride takes {@code nanosEach} nanoseconds. */
    private List<Integer> strideLengths(long nanosEach, int strides) {
        List<Integer> lengths = new ArrayList<>();
        for (int i = 0; i < strides; i++) {
            int tasks = 1;
            while (!slice.countStep()) {
                tasks++;
            }
            lengths.add(tasks);
            now += nanosEach;
            slice.recordReading(now);
        }
        return lengths;
    }
}
