package dev.braid.property;

import static dev.braid.property.Samples.COLLECTION;
import static dev.braid.property.Samples.UNLIMITED;
import static dev.braid.property.Samples.map;
import static dev.braid.property.Samples.task;
import static dev.braid.property.Samples.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.Permits;
import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.ObserverKind;
import dev.braid.property.Tree.Policy;
import dev.braid.property.Tree.Run;
import dev.braid.property.Tree.Source;
import dev.braid.property.Tree.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bugs that random trees have found, each with the smallest tree or program that shows it. */
@Tag("slow")
class FoundByTreesTest {

    /**
     * A worker that claimed several tasks held a reservation for them while it waited in the iterator. A spare worker found no task, ended,
     * and before that started the next spare because of the reservation, and so on while the source waited: a million threads in three
     * seconds. Each start went to the carrier's own queue, which therefore never became empty, so that threads resumed from elsewhere, such
     * as the one in the source, never ran. As many such runs as there are carriers stopped all virtual threads for good.
     */
    @Test
    void P4_a_source_that_waits_does_not_cause_endless_thread_starts() {
        var waiting = new Source(Source.Kind.ITERATOR, Source.Behaviour.SLEEPS, 1);

        Trace trace = Player.play(tree(map(UNLIMITED.withBatchSize(2), waiting, task()), 0));

        assertThat(trace.violations()).isEmpty();
    }

    /**
     * The cancel interrupted the caller of the middle run, which then cancelled that run itself. The cancelling thread found the middle run
     * already cancelled and returned, while the innermost run had not been told yet and started one more task.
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
     * A run records the cause of a cancel before it tells each task. A task that looked at its context in between threw because of that
     * cause, and the exception was reported as the task's own failure.
     */
    @Test
    void P6_a_task_that_throws_because_its_context_is_cancelled_has_not_failed() {
        var policy = new Policy(0, false, false, 0, 0, 0, 0, ObserverKind.CHECKS, 1);
        var barrier = new Run(Form.FIRST_SUCCESS, 0, policy, COLLECTION, true, List.of(task(), task()));

        for (long schedule = 0; schedule < 5_000; schedule++) {
            assertThat(Player.play(tree(barrier, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * A task with a time-out, whose run was over, cancelled itself after its function had returned. Meanwhile the result of a task that had
     * returned later came first.
     */
    @Test
    void P7_results_of_tasks_with_a_time_out_arrive_as_completed() {
        var timed = new Policy(0, false, true, 0, 1, 0, 0, ObserverKind.NONE, 1);
        var throwing = new Source(Source.Kind.ITERATOR, Source.Behaviour.THROWS, 3);
        var slow = task(new Step.IgnoreInterrupts(1));
        var stream =
                new Run(Form.STREAM, 1, timed, throwing, false, List.of(slow, slow, task()));

        for (long schedule = -100; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(stream, schedule)).violations()).as("schedule %d", schedule).isEmpty();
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

    /**
     * One task failed with the DeadlineExceededException of a nested run. The run nested in the other task then reported that a surrounding
     * deadline had passed, though there was none.
     */
    @Test
    void P9_a_run_in_a_sibling_of_a_task_that_exceeded_a_deadline_is_only_cancelled() throws Exception {
        var waits = new CountDownLatch(1);
        var below = new AtomicReference<Throwable>();

        Throwable thrown = catchThrowable(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(0, 1), task -> {
            if (task == 0) {
                below.set(catchThrowable(() -> FanOut.unlimited().forEach(List.of(0), inner -> {
                    waits.countDown();
                    new CountDownLatch(1).await();
                })));
            } else {
                waits.await();
                FanOut.unlimited()
                        .withTimeout(Duration.ofMillis(1))
                        .forEach(List.of(0), inner -> new CountDownLatch(1).await());
            }
        }));

        assertThat(below.get()).isInstanceOf(CancelledException.class).hasCause(thrown);
    }

    /**
     * The context of a task that held permits did not end with the task. Actions that the task had registered there were kept, and were
     * called when a surrounding context was cancelled, long after the run.
     */
    @Test
    void an_onCancel_action_of_a_task_with_permits_is_not_called_after_its_run_has_ended() throws Exception {
        CancellableContext around = Context.current().withCancel();
        List<Context> inside = new ArrayList<>();
        List<Throwable> called = new ArrayList<>();

        around.run(() -> FanOut.unlimited().withPermits(Permits.of(1)).forEach(List.of(0), task -> {
            inside.add(Context.current());
            Context.current().onCancel(called::add);
        }));
        around.cancel();

        assertThat(called).isEmpty();
        assertThat(inside.getFirst().isEnded()).isTrue();
        assertThat(inside.getFirst().isCancelled()).isFalse();
    }

    /**
     * A shield withheld the interrupt of a cancelled task, to restore it at the end of the shield. In a run without interrupts, that was
     * the user's own interrupt, and it was not restored.
     */
    @Test
    void P5_a_shield_in_a_run_without_interrupts_preserves_the_users_interrupt() {
        CancellableContext around = Context.current().withCancel();
        var kept = new AtomicBoolean();

        Throwable thrown = catchThrowable(() -> around.run(() -> FanOut.unlimited().withoutInterrupts().forEach(List.of(0), task -> {
            around.cancel();
            Thread.currentThread().interrupt();
            Context.shielded().run(() -> {});
            kept.set(Thread.currentThread().isInterrupted());
        })));

        assertThat(thrown).isInstanceOf(CancelledException.class);
        assertThat(kept).isTrue();
    }

    /**
     * An attempt left its thread interrupted, and its run was cancelled before the task was told. The wait for the next attempt took the
     * old interrupt for a new one, and the task failed with it instead of being cancelled.
     */
    @Test
    void P6_a_task_cancelled_before_a_retry_does_not_fail_by_an_interrupt_of_the_last_attempt() {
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
     * A hedged task begins its first attempt even if its run is over, because its element has already been taken from the source. It did so
     * for a retry, too.
     */
    @Test
    void P3_a_hedged_task_is_not_retried_after_its_run_is_over() {
        var once = new AttemptPolicy.RetryPolicy(1, AttemptPolicy.Backoff.NONE, 0, AttemptPolicy.RetryCondition.ALL, false, false);
        var policy = UNLIMITED.withAttemptPolicy(new AttemptPolicy(once, 1, 0, false));
        var iterator = new Source(Source.Kind.ITERATOR, Source.Behaviour.PLAIN, 0);
        var fails = new Tree.Body(List.of(), Tree.End.THROWS_CHECKED);
        var run = new Run(Form.FIRST_SUCCESS, 0, policy, iterator, false, List.of(fails, task(), task(), task()));

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /**
     * One exception that many calls throw collects their later failures until it has the 16 that P2 allows. The check of the observer took
     * the next one for lost.
     */
    @Test
    void P2_a_failure_is_left_out_of_an_exception_that_has_16_suppressed_ones() {
        var shared = new Tree.Body(List.of(), Tree.End.THROWS_SHARED);
        var later = new Tree.Body(List.of(new Step.Sleep(1)), Tree.End.THROWS_CHECKED);
        var observed = new Policy(0, false, true, 0, 0, 0, 0, ObserverKind.CHECKS, 1);
        var fails = new Run(Form.FIRST_SUCCESS, 0, observed, COLLECTION, false, List.of(shared, later));
        var calls = Collections.nCopies(ResultChecks.MAX_SUPPRESSED + 1, task(new Step.NestedRun(fails)));

        assertThat(Player.play(tree(new Run(Form.OUTCOMES, 0, UNLIMITED, COLLECTION, false, calls), 0)).violations()).isEmpty();
    }

    /**
     * The watchdog of time-outs was held up while it looked at the attempts, as by the garbage collector. It took that time for its own
     * cost and paused for eight times as long, so the last task ran past its time-out and succeeded.
     */
    @Test
    void P9_a_watchdog_that_was_held_up_does_not_delay_later_time_outs() {
        var timed = new Policy(2, false, true, 0, 1, 0, 0, ObserverKind.CHECKS, 1);
        var run = map(timed, COLLECTION,
                task(new Step.Sleep(1)), task(new Step.Compute(1), new Step.Sleep(1)), task(new Step.Compute(1)), task(new Step.Sleep(2)));

        for (long schedule = 0; schedule < 1_000; schedule++) {
            assertThat(Player.play(tree(run, schedule)).violations()).as("schedule %d", schedule).isEmpty();
        }
    }

    /** The observer hears of a task's end after the collector has had its result. The check counted the task as running until then. */
    @Test
    void P8_a_task_whose_result_is_in_the_collector_does_not_count_towards_the_limit() {
        var hedged = new Policy(3, true, true, 0, 0, 0, 0, ObserverKind.CHECKS, 1)
                .withAttemptPolicy(new AttemptPolicy(AttemptPolicy.ONCE.retry(), 1, 0, false));
        var fork = new Step.Fork(0, task(new Step.Sleep(1)));
        var keyed = UNLIMITED.withBounds(new Tree.Bounds(1, 1, -1, -1, false));
        var scope = new Run(Form.SCOPE, 0, keyed, COLLECTION, false, List.of(task(fork)));
        var tasks = List.of(task(), task(), task(), task(new Step.Sleep(5)), task(new Step.Compute(1), new Step.NestedRun(scope)), task());

        assertThat(Player.play(tree(new Run(Form.COLLECT, 0, hedged, COLLECTION, false, tasks), -27_718)).violations()).isEmpty();
    }

    /** An overdue attempt interrupted its own thread before its failure was recorded, and another thread read the source meanwhile. */
    @Test
    void P3_nothing_is_taken_from_the_source_after_an_overdue_attempt_has_thrown() {
        RandomTreesTest.play(-3_089_966_116_949_633_042L, 1);
    }
}
