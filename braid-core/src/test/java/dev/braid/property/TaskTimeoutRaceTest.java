package dev.braid.property;

import static dev.braid.property.Samples.COLLECTION;
import static dev.braid.property.Samples.map;
import static dev.braid.property.Samples.task;
import static dev.braid.property.Samples.tree;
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

/** Races that involve task timeouts. Each test plays a fixed tree. */
@Tag("slow")
class TaskTimeoutRaceTest {

    /**
     * A task with a timeout, whose run was over, cancelled itself after its function had returned. Meanwhile the result of a task that had
     * returned later came first.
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
     * The watchdog of timeouts was held up while it looked at the attempts, as by the garbage collector. It took that time for its own
     * cost and paused for eight times as long, so the last task ran past its timeout and succeeded.
     */
    @Test
    void P9_a_pause_of_the_watchdog_does_not_delay_later_timeouts() {
        var timed = new Policy(2, false, true, 0, 1, 0, 0, ObserverKind.CHECKS, 1);
        var run = map(timed, COLLECTION,
                task(new Step.Sleep(1)), task(new Step.Compute(1), new Step.Sleep(1)), task(new Step.Compute(1)), task(new Step.Sleep(2)));

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** An overdue attempt interrupted its own thread before its failure was recorded, and another thread read the source meanwhile. */
    @Test
    void P3_nothing_is_taken_from_the_source_after_an_overdue_attempt_has_thrown() {
        RandomTreesTest.play(-3_089_966_116_949_633_042L, 1);
    }
}
