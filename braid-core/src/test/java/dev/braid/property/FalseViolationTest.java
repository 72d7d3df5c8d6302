package dev.braid.property;

import static dev.braid.property.TreeFixtures.COLLECTION;
import static dev.braid.property.TreeFixtures.UNLIMITED;
import static dev.braid.property.TreeFixtures.task;
import static dev.braid.property.TreeFixtures.tree;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.property.Tree.Policy;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Step;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks in this package do not report correct behavior as a violation. */
@Tag("slow")
class FalseViolationTest {

    /**
     * When many calls throw the same exception instance, each call adds its later failures to that instance as suppressed exceptions. P2
     * allows at most 16 suppressed exceptions. {@link CheckingObserver} must not report further failures as lost.
     */
    @Test
    void P2_a_failure_may_be_omitted_once_16_exceptions_are_suppressed() {
        var shared = new Tree.Body(List.of(), Tree.End.THROWS_SHARED);
        var later = new Tree.Body(List.of(new Step.Sleep(1)), Tree.End.THROWS_CHECKED);
        var observed = new Policy(0, false, true, 0, 0, 0, 0, ObserverKind.CHECKS, 1);
        var fails = new Run(Form.FIRST_SUCCESS, 0, observed, COLLECTION, false, List.of(shared, later));
        var calls = Collections.nCopies(ResultChecks.MAX_SUPPRESSED + 1, task(new Step.NestedRun(fails)));

        assertThat(Player.play(tree(new Run(Form.OUTCOMES, 0, UNLIMITED, COLLECTION, false, calls), 0)).violations()).isEmpty();
    }

    /**
     * The observer learns that a task has finished only after the collector has consumed the task's result. The check must not count the
     * task as running in the meantime.
     */
    @Test
    void P8_a_task_whose_result_is_in_the_collector_does_not_count_toward_the_limit() {
        var hedged = new Policy(3, true, true, 0, 0, 0, 0, ObserverKind.CHECKS, 1)
                .withAttemptPolicy(new AttemptPolicy(AttemptPolicy.ONCE.retry(), 1, 0, false));
        var fork = new Step.Fork(0, task(new Step.Sleep(1)));
        var keyed = UNLIMITED.withBounds(new Tree.Bounds(1, 1, -1, -1, false, false));
        var scope = new Run(Form.SCOPE, 0, keyed, COLLECTION, false, List.of(task(fork)));
        var tasks = List.of(task(), task(), task(), task(new Step.Sleep(5)), task(new Step.Compute(1), new Step.NestedRun(scope)), task());

        assertThat(Player.play(tree(new Run(Form.COLLECT, 0, hedged, COLLECTION, false, tasks), -27_718)).violations()).isEmpty();
    }
}
