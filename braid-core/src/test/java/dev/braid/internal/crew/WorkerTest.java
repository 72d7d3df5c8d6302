package dev.braid.internal.crew;

import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.Spinner;
import dev.braid.internal.host.SystemHost;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the state transitions of a single worker, without running a crew. */
class WorkerTest {

    /**
     * A stuck-task report may read the worker's state while the task is being interrupted again. If the task appeared to have finished, the
     * report would be lost.
     */
    @Test
    void P5_a_task_counts_as_running_and_cancelled_during_a_repeated_interrupt() {
        var worker = new BareWorker();
        List<Boolean> lateDuringInterrupt = new ArrayList<>();
        worker.attach(new Thread() {
            @Override
            public void interrupt() {
                lateDuringInterrupt.add(worker.isRunningCancelled(worker.epoch()));
            }
        });
        worker.begin();
        worker.assign(0, "task");

        worker.cancel(worker.epoch(), true, SystemHost.INSTANCE.nanoTime());
        worker.interruptAgain(worker.epoch());

        assertThat(lateDuringInterrupt).containsExactly(true, true);
    }

    @Test
    void P5_only_the_first_cancellation_of_the_running_task_returns_true() {
        var worker = new BareWorker();
        worker.begin();
        long epoch = worker.epoch();

        assertThat(worker.cancel(epoch + 1, false, 1)).as("cancel() for a later task").isFalse();
        assertThat(worker.cancel(epoch, false, 1)).as("cancel() for the running task").isTrue();
        assertThat(worker.cancel(epoch, false, 1)).as("a second cancel() for the same task").isFalse();
    }

    @Test
    void P5_cancelling_a_shielded_task_succeeds_and_interrupts_it_when_the_shield_exits() {
        var worker = new BareWorker();
        worker.attach(Thread.currentThread());
        worker.begin();
        worker.shield(true);

        assertThat(worker.cancel(worker.epoch(), true, 1)).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).as("the interrupt status inside the shield").isFalse();
        worker.unshield(true);
        assertThat(Thread.interrupted()).as("the interrupt status after the shield exits").isTrue();
    }

    @Test
    void P5_isRunningCancelled_is_true_only_for_a_cancelled_task_that_is_still_running() {
        var worker = new BareWorker();
        worker.begin();
        long epoch = worker.epoch();

        assertThat(worker.isRunningCancelled(epoch)).as("isRunningCancelled() before cancellation").isFalse();
        worker.cancel(epoch, false, 1);
        assertThat(worker.isRunningCancelled(epoch)).isTrue();
        assertThat(worker.isRunningCancelled(epoch + 1)).as("isRunningCancelled() for the next task").isFalse();
        worker.end();
        assertThat(worker.isRunningCancelled(epoch)).as("isRunningCancelled() after the task finished").isFalse();
    }

    @Test
    void P5_an_interrupt_flag_left_by_a_task_is_cleared_when_the_task_finishes() {
        var worker = new BareWorker();
        worker.begin();
        Thread.currentThread().interrupt();

        worker.end();

        assertThat(Thread.interrupted()).isFalse();
    }

    @Test
    void P5_Spinner_backOff_preserves_the_interrupt_flag() {
        Thread.currentThread().interrupt();

        Spinner.backOff(Spinner.EXPIRED);

        assertThat(Thread.interrupted()).isTrue();
    }

    @Test
    void P5_isCurrentThread_is_true_only_on_the_attached_thread() {
        var worker = new BareWorker();
        worker.attach(new Thread());
        assertThat(worker.isCurrentThread()).isFalse();

        worker.attach(Thread.currentThread());
        assertThat(worker.isCurrentThread()).isTrue();
    }

    private static BareWorker runningWorker() {
        var worker = new BareWorker();
        worker.attach(Thread.currentThread());
        worker.begin();
        worker.assign(7, "task");
        return worker;
    }

    @Test
    void P5_cancelling_one_attempt_does_not_affect_the_next_attempt() {
        var worker = runningWorker();
        long first = worker.epoch();
        worker.cancel(first, true, 1);

        worker.beginNextAttempt(true);

        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(worker.isCancelled()).isFalse();
        assertThat(worker.isBusy()).isTrue();
        assertThat(worker.index()).isEqualTo(7);
        assertThat(worker.isRunningCancelled(worker.epoch())).isFalse();
        assertThat(worker.cancelledTask(first)).isNull();
        assertThat(worker.cancelledTask(worker.epoch())).isNull();
    }

    /** A timed-out attempt's cancellation may arrive when the next attempt is already running. */
    @Test
    void P5_cancelling_an_attempt_that_has_already_finished_has_no_effect() {
        var worker = runningWorker();
        long first = worker.epoch();

        worker.beginNextAttempt(true);

        assertThat(worker.cancel(first, true, 1)).isFalse();
        worker.interruptAgain(first);
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
        assertThat(worker.cancel(worker.epoch(), true, 1)).as("cancel() for the next attempt").isTrue();
        assertThat(Thread.interrupted()).isTrue();
        worker.end();
        assertThat(worker.index()).as("index of the next task").isEqualTo(8);
    }

    /** If the state became RUNNING before the interrupt flag was cleared, an interrupt in between would be lost. */
    @Test
    void P5_a_cancellation_that_races_with_the_start_of_the_next_attempt_is_not_lost() {
        for (int round = 0; round < 2_000; round++) {
            var worker = runningWorker();
            long next = worker.epoch() + 1;
            var canceller = Thread.ofVirtual().start(() -> {
                while (!worker.cancel(next, true, 1)) {
                    Thread.onSpinWait();
                }
            });
            Thread.currentThread().interrupt(); // left by the first attempt

            worker.beginNextAttempt(true);
            while (canceller.isAlive()) {
                Thread.onSpinWait(); // does not clear the interrupt flag
            }

            assertThat(worker.isCancelled()).isTrue();
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void P5_cancellation_does_not_interrupt_later_attempts_if_interrupts_are_disabled() {
        var worker = runningWorker();
        worker.cancel(worker.epoch(), false, 1);

        worker.beginNextAttempt(false);
        worker.cancel(worker.epoch(), false, 1);

        assertThat(worker.isCancelled()).isTrue();
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @Test
    void P11_a_thread_gets_the_class_loader_of_the_run() throws InterruptedException {
        var loader = new ClassLoader() {};
        Crew crew = ContextClassLoader.call(loader, () -> Crews.idle(SystemHost.INSTANCE));
        var thread = new Thread(new WorkerLoop(crew, workerOf(crew))::attach);

        thread.start();
        thread.join();

        assertThat(thread.getContextClassLoader()).isSameAs(loader);
    }

    private static Worker workerOf(Crew crew) {
        var worker = new BareWorker();
        worker.claimer = crew.claimer();
        return worker;
    }

    /** Computing the index of a stolen task depends on whether the victim is running a task or is between tasks. */
    @Test
    void P8_a_task_stolen_from_a_worker_that_is_between_tasks_has_the_right_index() {
        var crew = Crews.of(new NoWork(), Crews.settings(Thread.ofVirtual().factory(), 8));
        var victim = new BareWorker();
        var thief = new BareWorker();
        victim.claimer = crew.claimer();
        thief.claimer = crew.claimer();
        crew.claimer().reserve(2);
        victim.begin();
        victim.assign(5, 3);
        victim.end();

        thief.begin();

        assertThat(thief.stealFrom(victim)).isTrue();
        assertThat(thief.index()).isEqualTo(7);
        assertThat(victim.beginNextOfBatch()).isTrue();
        assertThat(victim.index()).isEqualTo(6);
        assertThat(crew.claimer().reserved()).isZero();
    }

    /** A worker must be reusable even if its thread throws in the middle of a task. */
    @Test
    void P5_a_detached_worker_has_no_task() {
        var worker = new BareWorker();
        worker.attach(Thread.currentThread());
        worker.begin();
        long epoch = worker.epoch();

        worker.detach();
        worker.detach();

        assertThat(worker.isBusy()).isFalse();
        assertThat(worker.epoch()).as("the epoch must advance only once for two calls of detach()").isEqualTo(epoch + 1);
        assertThat(worker.thread()).isNull();
    }

    /**
     * A canceller writes the state twice. If its second write overwrote a batch that was assigned in between, the tasks would be lost and
     * remain reserved. The crew would then keep starting workers for those tasks until the crew closed.
     */
    @Test
    void P5_a_batch_that_is_assigned_during_cancellation_is_not_lost() throws InterruptedException {
        var crew = Crews.of(new NoWork(), Crews.settings(Thread.ofVirtual().factory(), 8));
        var worker = new BareWorker();
        worker.claimer = crew.claimer();
        var thread = new Thread(() -> worker.assign(5, 6));
        worker.attach(new Thread() {
            @Override
            public void interrupt() {
                thread.start();
                while (thread.getState() != Thread.State.TIMED_WAITING && thread.isAlive()) {
                    // Wait until assign() is waiting for this cancellation to complete, or has incorrectly returned without waiting.
                    Thread.onSpinWait();
                }
            }
        });
        crew.claimer().reserve(5);
        worker.begin();

        worker.cancel(worker.epoch(), true, SystemHost.INSTANCE.nanoTime());
        thread.join();

        List<Long> indices = new ArrayList<>();
        worker.end();
        while (worker.beginNextOfBatch()) {
            indices.add(worker.index());
            worker.end();
        }
        assertThat(indices).containsExactly(6L, 7L, 8L, 9L, 10L);
        assertThat(crew.claimer().reserved()).isZero();
    }
}
