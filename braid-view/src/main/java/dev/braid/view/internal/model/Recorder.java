package dev.braid.view.internal.model;

import dev.braid.Observer;
import dev.braid.Propagator;
import dev.braid.internal.throttle.ObserverThrottle;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Records runs and passes their events to views. A background thread updates the views periodically while runs are active. When a run
 * finishes, its caller performs the final update, so the views are complete when the call returns. A recorder created with
 * {@link #inBackground} spares callers that work.
 *
 * <p>Task threads only enqueue start and completion events. Several times per second, the recorder drains the queue in order and assigns
 * each task a lane. For an embedded dashboard, the next page request does the final drain instead of the caller. The recorder reads its own
 * clock when a function is called and when it returns, so attempts fall within their task, and tasks in one lane never overlap.
 *
 * <p>If the views fall behind, the {@link Backlog} makes tasks wait. If a view has stalled, tasks are counted but not recorded.
 */
public final class Recorder implements Observer {

    /** How long the idle background thread waits for another run before it exits. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** Events are held back until they are this old, because an earlier event may still arrive. */
    private static final Duration UNSETTLED = Duration.ofMillis(5);

    /** The pause between two updates while the backlog is half full. */
    private static final Duration BUSY_INTERVAL = Duration.ofMillis(1);

    private static final Caller NOWHERE = new Caller(null, null);

    private final List<RunView> views;
    private final Duration interval;
    private final LongSupplier clock;
    private final boolean callersShowEnds;
    private final Runnable followUp;
    private final Backlog backlog;

    /** The origin of any run that the current thread starts. Not static, because each recorder tracks its own tasks. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Caller> caller = new ThreadLocal<>();

    /** The start and completion events of runs that have not been passed to the views yet. */
    private final Queue<Runnable> runEvents = new ConcurrentLinkedQueue<>();

    /** Held while views are called. Fair, so that the recorder's thread cannot starve a caller that wants to finish its run. */
    private final ReentrantLock viewing = new ReentrantLock(true);

    // Guarded by this.
    private final List<RecordedRun> runs = new ArrayList<>();
    private @Nullable Thread thread;

    /**
     * The origin of a run.
     *
     * @param task the task that starts the run, or null for a top-level run
     * @param time the time of the call if the run starts later on another thread, as a pipeline stage does, or null otherwise
     */
    private record Caller(@Nullable RecordedTask task, @Nullable Long time) {}

    /** @param interval the time between view updates */
    public Recorder(Duration interval, List<RunView> views) {
        this(interval, views, System::nanoTime);
    }

    /** Creates a recorder that never updates views on a run's calling thread. Call {@link #update} before reading a view. */
    public static Recorder inBackground(Duration interval, List<RunView> views) {
        return new Recorder(interval, views, System::nanoTime, false, () -> {});
    }

    /** Creates a recorder that runs {@code followUp} after each view update. The action runs outside the lock, possibly concurrently. */
    public static Recorder withFollowUp(Duration interval, List<RunView> views, Runnable followUp) {
        return new Recorder(interval, views, System::nanoTime, true, followUp);
    }

    /** @param clock a monotonic nanosecond clock, such as {@link System#nanoTime} */
    public Recorder(Duration interval, List<RunView> views, LongSupplier clock) {
        this(interval, views, clock, true, () -> {});
    }

    private Recorder(Duration interval, List<RunView> views, LongSupplier clock, boolean callersShowEnds, Runnable followUp) {
        this.callersShowEnds = callersShowEnds;
        this.interval = interval;
        this.views = List.copyOf(views);
        this.clock = clock;
        this.followUp = followUp;
        this.backlog = new Backlog(clock, () -> LockSupport.unpark(ensureThread()));
    }

    Backlog backlog() {
        return backlog;
    }

    long nanoTime() {
        return clock.getAsLong();
    }

    // Observer callbacks

    @Override
    public Propagator.Snapshot capture() {
        Caller now = caller.get();
        var captured = new Caller(now == null ? null : now.task(), nanoTime());
        return () -> enter(captured);
    }

    @Override
    public RecordedRun observe(Run run) {
        long now = nanoTime();
        Caller from = Objects.requireNonNullElse(caller.get(), NOWHERE);
        var recorded = new RecordedRun(this, run, from.task(), Objects.requireNonNullElse(from.time(), now), now);
        runEvents.add(() -> views.forEach(view -> view.begin(recorded)));
        synchronized (this) {
            runs.add(recorded);
            ensureThread();
        }
        return recorded;
    }

    private synchronized Thread ensureThread() {
        if (thread == null) {
            thread = Thread.ofPlatform().daemon().name("braid-view").start(this::updateUntilIdle);
        }
        return thread;
    }

    /** Makes {@code task} the current task of the calling thread. */
    Propagator.Restore enter(RecordedTask task) {
        return enter(new Caller(task, null));
    }

    private Propagator.Restore enter(Caller inner) {
        Caller outer = caller.get();
        caller.set(inner);
        return () -> caller.set(outer);
    }

    /**
     * Reports a finished run to the views. The run's caller normally does this itself, so that the views are complete when the call
     * returns. If the caller is interrupted while it waits for a busy view, the background thread takes over.
     */
    void end(RecordedRun run) {
        synchronized (this) {
            runs.remove(run);
        }
        boolean isFull = backlog.add(); // even an empty run takes memory
        runEvents.add(() -> {
            backlog.remove(1);
            run.updateToEnd(views);
            views.forEach(view -> view.end(run));
        });
        if (callersShowEnds) {
            // Report progress, so that the watchdog does not disable this observer just because the disk is slow.
            ObserverThrottle.runWithProgress(backlog::progress, this::showEnds);
        } else if (isFull) {
            backlog.awaitRoom();
        }
    }

    private void showEnds() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!viewing.tryLock()) { // tryLock bypasses the fair queue, which saves context switches
                viewing.lockInterruptibly();
            }
            try {
                showRunEvents();
            } finally {
                unlockAndFollowUp();
            }
        } catch (InterruptedException e) {
            wasInterrupted = true;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Passes the pending events to the views. */
    public void update() {
        viewing.lock();
        try {
            updateViews();
        } finally {
            unlockAndFollowUp();
        }
    }

    private void unlockAndFollowUp() {
        viewing.unlock();
        followUp.run();
    }

    // View updates

    private void updateUntilIdle() {
        try {
            long lastBusy = System.nanoTime();
            while (isWanted(lastBusy)) {
                LockSupport.parkNanos((backlog.isHalfFull() ? BUSY_INTERVAL : interval).toNanos());
                if (isBusy()) {
                    lastBusy = System.nanoTime();
                    update();
                }
            }
        } catch (RuntimeException | Error e) {
            // A view threw. The next run or a full backlog starts a new thread.
            synchronized (this) {
                thread = null;
            }
            throw e;
        }
    }

    private synchronized boolean isWanted(long lastBusy) {
        if (!isBusy() && System.nanoTime() - lastBusy >= IDLE.toNanos()) {
            thread = null;
        }
        return thread != null;
    }

    private synchronized boolean isBusy() {
        return !runs.isEmpty() || !runEvents.isEmpty();
    }

    /** The caller must hold the {@link #viewing} lock. */
    private void updateViews() {
        List<RecordedRun> inProgress;
        synchronized (this) {
            inProgress = List.copyOf(runs);
        }
        showRunEvents(); // must follow the copy, so that the views have seen the start of every copied run
        long settled = nanoTime() - UNSETTLED.toNanos();
        inProgress.forEach(run -> run.update(settled, views));
        views.forEach(RunView::flush);
    }

    /** The caller must hold the {@link #viewing} lock. */
    private void showRunEvents() {
        for (Runnable event = runEvents.poll(); event != null; event = runEvents.poll()) {
            event.run();
        }
    }
}
