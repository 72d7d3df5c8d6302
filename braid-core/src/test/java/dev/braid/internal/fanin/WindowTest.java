package dev.braid.internal.fanin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.FanOut;
import dev.braid.internal.crew.Claim;
import dev.braid.internal.crew.ElementSource;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.crew.Worker;
import dev.braid.internal.plan.Policy;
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

    /** Otherwise each unsuccessful claim would shrink the window, until no task could start. */
    @ParameterizedTest
    @MethodSource("sources")
    void P8_a_claim_without_a_task_takes_no_room_in_the_window(ElementSource tasks) throws Throwable {
        var window = Policy.planOf(FanOut.limit(2).withWindow(2)).newWindow();
        tasks.boundBy(window);
        assertThat(List.of(claim(tasks), claim(tasks))).containsOnly(Claim.TASK);

        for (int vain = 0; vain < 10; vain++) {
            assertThat(claim(tasks)).isEqualTo(Claim.NOT_NOW);
        }
        window.countDelivered();

        assertThat(claim(tasks)).isEqualTo(Claim.TASK);
        assertThat(claim(tasks)).as("one delivery makes room for one task").isEqualTo(Claim.NOT_NOW);
    }

    @Test
    void P8_the_default_window_for_tasks_that_compute_grows_only_while_threads_claim_several() {
        var window = Policy.planOf(FanOut.limit(2).forComputing()).newWindow();

        window.awaitRoomAfter(0, 1);
        assertThat(window.size()).isEqualTo(4);

        window.awaitRoomAfter(0, 10);
        assertThat(window.size()).isEqualTo(200);

        window.awaitRoomAfter(0, 1);
        assertThat(window.size()).isEqualTo(4);
    }

    private static Claim claim(ElementSource tasks) throws Throwable {
        return tasks.claim(new Worker() {}, 1);
    }
}
