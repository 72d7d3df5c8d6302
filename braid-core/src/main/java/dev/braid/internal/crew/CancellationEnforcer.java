package dev.braid.internal.crew;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.FullHeap;
import dev.braid.internal.host.Timer;
import org.jspecify.annotations.Nullable;

/**
 * Monitors cancelled tasks until they finish. If a task keeps running after consuming its interrupt, the enforcer interrupts the task
 * again. A task that outlasts the grace period is reported once.
 *
 * <p><b>Cleanup time.</b> A task usually consumes its interrupt in order to clean up, and the next interrupt would cut the cleanup short.
 * The enforcer therefore polls at increasing intervals until the task has consumed the interrupt. From then on, the enforcer sends no
 * further interrupt until the cleanup time has elapsed. The cleanup time restarts when the task leaves a shield or finishes waiting for a
 * nested run. Counting from the cancellation is not enough: a task may be busy for a long time before noticing the interrupt.
 *
 * <p>If a repeat and the report are due together, as they are by default, the repeat waits briefly for the report. Otherwise the task would
 * be gone before anyone could learn which cleanup the repeat had aborted.
 */
final class CancellationEnforcer implements Runnable {

    private static final long LONGEST_PAUSE_NANOS = 1_000_000_000;

    /**
     * The approximate CPU time that an interrupted task needs to finish. Checking before the tasks have had this much time would only take
     * CPU time away from them.
     */
    private static final long NANOS_TO_FINISH = 5_000;

    private final Crew crew;
    private final CrewSettings settings;
    private final Joiners joiners;

    @GuardedBy("this")
    private @Nullable Timer next;

    @GuardedBy("this")
    private long dueAt;

    @GuardedBy("this")
    private boolean stopped;

    /** Whether the next timer could not be allocated, in which case the joining thread runs the checks. Read without the lock. */
    private volatile boolean lacksTimer;

    CancellationEnforcer(Crew crew, CrewSettings settings, Joiners joiners) {
        this.joiners = joiners;
        this.crew = crew;
        this.settings = settings;
    }

    /** Starts monitoring the given number of tasks, which were cancelled just before {@code now}. */
    synchronized void begin(long now, int tasks) {
        long pause = Math.max(CancelledTask.FIRST_PAUSE_NANOS, tasks * NANOS_TO_FINISH);
        scheduleCheck(now + Math.min(pause, settings.graceNanos()));
    }

    synchronized void stop() {
        stopped = true;
        if (next != null) {
            next.cancel();
            next = null;
        }
    }

    boolean lacksTimer() {
        return lacksTimer;
    }

    /** The thread that joins the crew calls this method periodically while there is no timer. */
    synchronized void checkInPlaceOfTimer() {
        if (lacksTimer) {
            run();
        }
    }

    /** Checks all workers. Called by the timer. */
    @Override
    public synchronized void run() {
        next = null;
        lacksTimer = false;
        if (stopped) {
            return;
        }
        long now = settings.host().nanoTime();
        long wait = Long.MAX_VALUE;
        for (Worker worker = crew.roster().newest(); worker != null; worker = worker.next()) {
            try {
                wait = Math.min(wait, checkWorker(worker, now));
            } catch (OutOfMemoryError full) {
                wait = Math.min(wait, CancelledTask.FIRST_PAUSE_NANOS); // try again to record or report the task at the next check
            }
        }
        if (wait != Long.MAX_VALUE) {
            scheduleCheck(now + wait);
        }
    }

    /** Interrupts or reports a worker's task if either action is due. Returns the time until the next check. */
    private long checkWorker(Worker worker, long now) {
        CancelledTask cancelledTask = worker.recordIfCancelled();
        if (cancelledTask == null) {
            return Long.MAX_VALUE;
        }
        long untilReport = nanosUntilReport(worker, cancelledTask, now);
        boolean isRepeatDue = false;
        if (settings.interrupts() && now - cancelledTask.checkAt >= 0) {
            long untilCheck = nanosUntilRepeatOrCheck(worker, cancelledTask, now);
            isRepeatDue = untilCheck == 0;
            cancelledTask.repeated |= isRepeatDue;
            cancelledTask.checkAt = now + (isRepeatDue ? LONGEST_PAUSE_NANOS : untilCheck);
        }
        if (untilReport == 0) {
            boolean repeats = isRepeatDue;
            settings.host().execute(() -> reportStuck(worker, cancelledTask, repeats));
            cancelledTask.reported = true;
            untilReport = Long.MAX_VALUE;
        } else if (isRepeatDue) {
            repeat(worker, cancelledTask, now);
        }
        return settings.interrupts() ? Math.min(untilReport, cancelledTask.checkAt - now) : untilReport;
    }

    private long nanosUntilReport(Worker worker, CancelledTask cancelledTask, long now) {
        if (cancelledTask.reported) {
            return Long.MAX_VALUE;
        }
        long graceLeft = settings.graceNanos() - (now - cancelledTask.cancelledAt);
        if (graceLeft > 0) {
            return graceLeft;
        }
        return mayLackCarrier(worker) && !settings.host().mayCaptureStack() ? LONGEST_PAUSE_NANOS : 0;
    }

    /**
     * Returns whether the task may be overdue only because it is waiting for a carrier. Reporting thousands of such tasks at once would
     * consume the CPU time that they need to finish, and make even more of them overdue.
     */
    private static boolean mayLackCarrier(Worker worker) {
        Thread thread = worker.thread();
        return thread != null && thread.isVirtual() && thread.getState() == Thread.State.RUNNABLE;
    }

    private void reportStuck(Worker worker, CancelledTask cancelledTask, boolean repeatsAfterward) {
        Thread thread = worker.thread();
        if (thread != null && worker.isRunningCancelled(cancelledTask.epoch)) {
            long late = settings.host().nanoTime() - cancelledTask.cancelledAt;
            ContextClassLoader.run(thread.getContextClassLoader(), () -> crew.work().onStuck(worker, cancelledTask.epoch, thread, late));
        }
        if (repeatsAfterward) {
            repeatAfterReport(worker, cancelledTask);
        }
    }

    private synchronized void repeatAfterReport(Worker worker, CancelledTask cancelledTask) {
        long now = settings.host().nanoTime();
        if (cancelledTask.cleaning && now - cancelledTask.repeatAt >= 0) { // otherwise the report was slow, and the timer came first
            repeat(worker, cancelledTask, now);
            scheduleCheck(cancelledTask.checkAt);
        }
    }

    /** Returns 0 if the task's cleanup time is over, and otherwise the time until the next check. */
    private long nanosUntilRepeatOrCheck(Worker worker, CancelledTask cancelledTask, long now) {
        if (!worker.hasTakenInterrupt(cancelledTask.epoch)) {
            cancelledTask.cleaning = false;
            cancelledTask.pause = Math.min(LONGEST_PAUSE_NANOS, 2 * cancelledTask.pause);
            return cancelledTask.pause;
        }
        long cleanup = crew.work().cleanupNanos(worker);
        if (!cancelledTask.cleaning) {
            cancelledTask.cleaning = true;
            // A task that has consumed its interrupt by the first check has been cleaning up since its cancellation.
            long elapsed = cancelledTask.isUnchecked() ? now - cancelledTask.cancelledAt : 0;
            long first = cancelledTask.repeated ? 0 : crew.work().firstCleanupNanos(worker) - elapsed;
            cancelledTask.repeatAt = now + Math.max(cleanup, first);
        }
        return Math.clamp(cancelledTask.repeatAt - now, 0, cleanup); // check in between, because the cleanup time may restart
    }

    private static void repeat(Worker worker, CancelledTask cancelledTask, long now) {
        worker.interruptAgain(cancelledTask.epoch);
        cancelledTask.cleaning = false;
        cancelledTask.pause = CancelledTask.FIRST_PAUSE_NANOS;
        cancelledTask.checkAt = now + cancelledTask.pause;
    }

    private synchronized void scheduleCheck(long due) {
        if (stopped || (next != null && dueAt - due <= 0)) {
            return;
        }
        if (next != null) {
            next.cancel();
        }
        dueAt = due;
        next = FullHeap.trySchedule(settings.host(), Math.max(0, due - settings.host().nanoTime()), this);
        if (next == null) {
            lacksTimer = true;
            joiners.wake();
        }
    }
}
