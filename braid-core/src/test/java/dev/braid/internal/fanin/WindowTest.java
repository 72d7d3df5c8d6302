package dev.braid.internal.fanin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.ElementSource;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.plan.Policy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class WindowTest {

    static Stream<ElementSource> sources() {
        List<Integer> tasks = List.of(0, 1, 2, 3);
        return Stream.of(new ListSource(tasks), new IteratorSource(tasks.iterator()));
    }

    /** If failed claims took up space, the window would fill up until no task could start. */
    @ParameterizedTest
    @MethodSource("sources")
    void P8_a_failed_claim_takes_no_space_in_the_window(ElementSource tasks) throws Throwable {
        var window = Policy.planOf(FanOut.limit(2).withWindow(2)).newWindow();
        tasks.boundBy(window);
        assertThat(List.of(claim(tasks), claim(tasks))).containsOnly(Claim.TASK);

        for (int vain = 0; vain < 10; vain++) {
            assertThat(claim(tasks)).isEqualTo(Claim.NOT_NOW);
        }
        window.countDelivered();

        assertThat(claim(tasks)).isEqualTo(Claim.TASK);
        assertThat(claim(tasks)).as("the second claim after a single delivery").isEqualTo(Claim.NOT_NOW);
    }

    @Test
    void P8_the_default_window_for_cpu_bound_tasks_grows_only_while_they_take_microseconds() {
        var window = Policy.planOf(FanOut.limit(2).forComputing()).newWindow();

        assertThat(sizesAfter(window, 1_000_000, 500_000)).containsOnly(4L);
        assertThat(sizesAfter(window, 80_000, 80_000, 80_000)).containsExactly(16L, 25L, 25L);
        assertThat(sizesAfter(window, 10_000, 10_000, 10_000)).containsExactly(100L, 200L, 200L);
        assertThat(sizesAfter(window, 1, 1, 1, 1)).containsExactly(800L, 3_200L, 8_192L, 8_192L);
        assertThat(sizesAfter(window, 1_000_000)).containsExactly(4L);
    }

    @Test
    void P8_a_window_does_not_grow_when_set_explicitly_or_already_large_or_used_for_io_bound_tasks() {
        assertThat(sizesAfter(Policy.planOf(FanOut.limit(2)).newWindow(), 1, 1)).containsOnly(4L);
        assertThat(sizesAfter(Policy.planOf(FanOut.perCore().withWindow(5)).newWindow(), 1, 1)).containsOnly(5L);
        assertThat(sizesAfter(Policy.planOf(FanOut.limit(10_000).forComputing()).newWindow(), 1, 1)).containsOnly(20_000L);
    }

    private static List<Long> sizesAfter(Window window, long... taskNanos) {
        List<Long> sizes = new ArrayList<>();
        for (long nanos : taskNanos) {
            window.recordTaskNanos(nanos);
            window.resize();
            sizes.add(window.size());
        }
        return sizes;
    }

    private static Claim claim(ElementSource tasks) throws Throwable {
        return tasks.claim(new Worker() {}, 1);
    }
}
