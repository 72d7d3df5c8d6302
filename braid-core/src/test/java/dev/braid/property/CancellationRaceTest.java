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
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Step;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests races between cancellation and tasks, retries or nested runs. Each test executes a fixed tree of runs under many schedules. */
@Tag("slow")
class CancellationRaceTest {

    /**
     * Cancellation interrupts the caller of the middle run, which may then cancel that run itself. The cancelling thread finds the middle
     * run already cancelled, but must not return while the innermost run can still start a task.
     */
    @Test
    void P3_no_task_of_a_nested_run_starts_after_cancel_has_returned() {
        var innermost = map(task(new Step.CancelContext(2)), task());
        var middle = map(task(), task(new Step.NestedRun(innermost)), task());
        var root = map(task(new Step.IgnoreInterrupts(1)), task(new Step.NestedRun(middle)));

        for (long schedule = 0; schedule < 5_000; schedule++) {
            List<Trace.Event> events = Player.play(tree(root, schedule)).events();
            int cancelled = indexOf(events, 0, "is cancelled");
            assertThat(cancelled < 0 ? List.of() : events.subList(cancelled, events.size()))
                    .as("schedule %d: %s", schedule, events)
                    .noneMatch(event -> event instanceof Trace.Event(long nanos, String what, int call, int task)
                            && call == 2
                            && what.equals("starts"));
        }
    }

    /**
     * A run records its cancellation cause before notifying each task. A task that checks its context between those two steps sees the
     * cancellation and throws. That exception must not be reported as the task's own failure.
     */
    @Test
    void P6_a_task_that_throws_because_its_context_is_cancelled_does_not_count_as_failed() {
        var policy = new Policy(0, false, false, 0, 0, 0, 0, ObserverKind.CHECKS, 1);
        var barrier = new Run(Form.FIRST_SUCCESS, 0, policy, COLLECTION, true, List.of(task(), task()));

        for (long schedule = 0; schedule < 5_000; schedule++) {
            assertThat(Player.play(tree(barrier, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * An attempt leaves its thread interrupted. The run is then cancelled, but has not notified the task yet. The wait before the retry
     * must not mistake the old interrupt for a new one, or the task would be reported as failed instead of cancelled.
     */
    @Test
    void P6_a_leftover_interrupt_does_not_fail_a_task_that_is_cancelled_before_its_retry() {
        var once = new AttemptPolicy.RetryPolicy(1, AttemptPolicy.Backoff.NONE, 0, AttemptPolicy.RetryCondition.ALL, false, false);
        var retried = UNLIMITED.withAttemptPolicy(new AttemptPolicy(once, 0, 0, false));
        var leaves = new Tree.Body(
                List.of(new Step.Yield(), new Step.Compute(1), new Step.InterruptSelf()), Tree.End.THROWS_CHECKED);
        var run = map(retried, COLLECTION, leaves, task(), task(new Step.Sleep(2)));
        var cancel = new Tree.ExternalEvent(1, Tree.ExternalEvent.Action.CANCEL_THE_ROOT);

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(new Tree(run, List.of(cancel, cancel), schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * A hedged task starts its first attempt even if its run is cancelled, because the task's element has already been taken from the
     * source. That exemption must not extend to retries.
     */
    @Test
    void P3_a_hedged_task_is_not_retried_after_its_run_is_cancelled() {
        var once = new AttemptPolicy.RetryPolicy(1, AttemptPolicy.Backoff.NONE, 0, AttemptPolicy.RetryCondition.ALL, false, false);
        var policy = UNLIMITED.withAttemptPolicy(new AttemptPolicy(once, 1, 0, false));
        var iterator = new Source(Source.Kind.ITERATOR, Source.Behavior.PLAIN, 0);
        var fails = new Tree.Body(List.of(), Tree.End.THROWS_CHECKED);
        var run = new Run(Form.FIRST_SUCCESS, 0, policy, iterator, false, List.of(fails, task(), task(), task()));

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** After a timeout, the retry runs on a new thread. The run may be cancelled while that thread starts. */
    @Test
    void P3_a_retry_on_a_new_thread_does_not_start_after_a_cancellation() {
        var run = map(retriedAfterTimeout(5, 1, 0), COLLECTION, task(new Step.Yield(), new Step.Sleep(5)));
        var cancel = new Tree.ExternalEvent(5, Tree.ExternalEvent.Action.CANCEL_THE_ROOT);

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(new Tree(run, List.of(cancel), schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** An element that waits for its key has already been taken from the iterator, but must not reach the function in a cancelled run. */
    @Test
    void P3_the_next_task_of_a_key_does_not_start_if_a_failure_and_a_cancellation_coincide() {
        var policy = UNLIMITED.withBounds(new Tree.Bounds(1, 1, -1, -1, false, true));
        var iterator = new Source(Source.Kind.ITERATOR, Source.Behavior.PLAIN, 0);
        var fails = new Tree.Body(List.of(new Step.IgnoreInterrupts(2)), Tree.End.THROWS_CHECKED);
        var run = new Run(Form.OUTCOMES, 0, policy, iterator, false, List.of(task(), task(), fails, task()));
        var cancel = new Tree.ExternalEvent(2, Tree.ExternalEvent.Action.CANCEL_THE_ROOT);

        for (long schedule = 0; schedule < 1_000; schedule++) {
            Trace trace = Player.play(new Tree(run, List.of(cancel), schedule));

            assertThat(trace.violations()).as("schedule %d", schedule).isEmpty();
            assertThat(trace.events()).as("schedule %d", schedule).noneMatch(event -> event.task() == 3);
        }
    }

    /** The drain withholds the second element. Closing the stream must not let the later elements with its key reach the function. */
    @Test
    void P3_closing_a_drained_stream_leaves_no_gap_in_the_tasks_of_a_key() {
        var policy = UNLIMITED.withBounds(new Tree.Bounds(1, 1, -1, -1, false, false));
        var iterator = new Source(Source.Kind.ITERATOR, Source.Behavior.YIELDS, 0);
        var run = new Run(Form.STREAM, 1, policy, iterator, false, List.of(task(new Step.Sleep(1)), task(), task(), task(), task()));
        var drain = new Tree.ExternalEvent(1, Tree.ExternalEvent.Action.DRAIN_THE_ROOT);

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(new Tree(run, List.of(drain), schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    private static int indexOf(List<Trace.Event> events, int call, String what) {
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).call() == call && events.get(i).what().equals(what)) {
                return i;
            }
        }
        return -1;
    }
}
