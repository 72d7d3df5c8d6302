package dev.braid.property;

import static dev.braid.property.TreeFixtures.COLLECTION;
import static dev.braid.property.TreeFixtures.UNLIMITED;
import static dev.braid.property.TreeFixtures.map;
import static dev.braid.property.TreeFixtures.retriedAfterTimeout;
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

    /** A timeout that expires inside a shield forbids a retry, even if the shield is in a task of a nested call. */
    @Test
    void an_attempt_that_times_out_in_the_shield_of_a_nested_task_is_not_retried() {
        var payment = map(task(new Step.Shield(List.of(new Step.Sleep(2)))));
        var run = new Run(Form.OUTCOMES, 0, retriedAfterTimeout(1, 1, 0), COLLECTION, false, List.of(task(new Step.NestedRun(payment))));

        for (long schedule = 0; schedule < 200; schedule++) {
            Trace trace = Player.play(tree(run, schedule));

            assertThat(trace.violations()).as("schedule %d", schedule).isEmpty();
            assertThat(trace.events()).as("schedule %d", schedule).noneMatch(event -> event.what().equals("begins attempt 2"));
        }
    }

    /**
     * After a timeout, a retry runs on a new thread, and the task's own thread records the outcome. Another task may fail in between, and
     * its failure is then the first to be recorded.
     */
    @Test
    void P2_a_task_whose_retry_ran_on_a_new_thread_fails_when_its_own_thread_resumes() {
        var fails = new Tree.Body(List.of(), Tree.End.THROWS_CHECKED);
        var run = map(retriedAfterTimeout(5, 2, 10), COLLECTION, fails, task(new Step.Sleep(10)));

        for (long schedule = -1_000; schedule < 0; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** A cancellation may also arrive between the failure of a retry on a new thread and the recording of that failure. */
    @Test
    void P2_a_cancellation_may_precede_the_failure_of_a_retry_that_ran_on_a_new_thread() {
        var run = map(retriedAfterTimeout(5, 2, 0), COLLECTION, task(new Step.UntilCancelled()));
        var cancel = new Tree.ExternalEvent(10, Tree.ExternalEvent.Action.CANCEL_THE_ROOT);

        for (long schedule = -1_000; schedule < 1_000; schedule++) {
            assertThat(Player.play(new Tree(run, List.of(cancel), schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** Under {@code threadPerTask()}, the window may fill up after a worker has found room in it, and before the reader thread runs. */
    @Test
    void P7_a_read_on_another_thread_may_start_after_the_window_has_filled_up() {
        var policy = new Policy(0, true, true, 0, 0, 0, 1, ObserverKind.CHECKS, 1)
                .withAttemptPolicy(new AttemptPolicy(AttemptPolicy.ONCE.retry(), 1, 0, false));
        var iterator = new Tree.Source(Tree.Source.Kind.ITERATOR, Tree.Source.Behavior.PLAIN, 0);
        var stream = new Run(Form.STREAM, 1, policy, iterator, false, List.of(task(), task()));

        for (long schedule = 2_000; schedule < 3_000; schedule++) {
            assertThat(Player.play(tree(stream, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** A block's own {@code CancelledException} is a failure, and drains the scope. Its interrupt then cancels the forks. */
    @Test
    void P2_a_block_that_throws_with_its_interrupt_pending_may_drain_its_scope_before_cancelling_it() {
        var draining = retriedAfterTimeout(0, 1, 0).withBounds(new Tree.Bounds(0, 1, -1, -1, false, true));
        var steps = List.<Step>of(new Step.Fork(0, task(new Step.Sleep(2))), new Step.Sleep(1), new Step.InterruptSelf());
        var scope = new Run(Form.SCOPE, 0, draining, COLLECTION, false, List.of(new Tree.Body(steps, Tree.End.THROWS_CANCELLED)));

        for (long schedule = 0; schedule < 200; schedule++) {
            assertThat(Player.play(tree(scope, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }
}
