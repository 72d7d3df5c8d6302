package dev.braid.property;

import static dev.braid.property.TreeFixtures.COLLECTION;
import static dev.braid.property.TreeFixtures.map;
import static dev.braid.property.TreeFixtures.task;
import static dev.braid.property.TreeFixtures.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.property.Tree.Policy;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Step;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests races that involve task timeouts. Each test executes a fixed tree of runs. */
@Tag("slow")
class TaskTimeoutRaceTest {

    /**
     * A task with a timeout must publish its result as soon as its function returns, even if the run is already cancelled. If the task
     * handled its own cancellation before publishing, a later result could arrive first.
     */
    @Test
    void P7_results_of_tasks_with_a_timeout_arrive_in_completion_order() {
        var timed = new Policy(0, false, true, 0, 1, 0, 0, ObserverKind.NONE, 1);
        var throwing = new Source(Source.Kind.ITERATOR, Source.Behavior.THROWS, 3);
        var slow = task(new Step.IgnoreInterrupts(1));
        var stream =
                new Run(Form.STREAM, 1, timed, throwing, false, List.of(slow, slow, task()));

        for (long schedule = -100; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(stream, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * The timeout watchdog pauses between scans to limit its cost. A stall during a scan, such as a garbage collection, must not lengthen
     * the next pause, or the last task would overrun its timeout and succeed.
     */
    @Test
    void P9_a_stall_in_the_timeout_watchdog_does_not_delay_later_timeouts() {
        var timed = new Policy(2, false, true, 0, 1, 0, 0, ObserverKind.CHECKS, 1);
        var run = map(timed, COLLECTION,
                task(new Step.Sleep(1)), task(new Step.Compute(1), new Step.Sleep(1)), task(new Step.Compute(1)), task(new Step.Sleep(2)));

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * When an attempt throws after its timeout, the failure must be recorded before the attempt interrupts its own thread. Otherwise,
     * another thread could read from the source in between.
     */
    @Test
    void P3_nothing_is_taken_from_the_source_after_an_overdue_attempt_has_thrown() {
        RandomTreesTest.play(-3_089_966_116_949_633_042L, 1);
    }
}
