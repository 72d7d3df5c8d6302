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
 * Records runs and passes them on to views: while runs are in progress, a thread of its own does so at regular intervals, and at the end of a
 * run its caller. So a view is complete when the call returns; if nobody needs that, {@link #inBackground} leaves all to the thread.
 *
 * <p>Task threads only enqueue start and completion events. Several times per second, the recorder drains the queue in order and assigns
 * each task a lane. For a page that the application serves itself, the next page request does the final drain instead of the caller. The
 * recorder reads its own clock when a function is called and when it returns, so attempts fall within their task, and tasks in one lane
 * never overlap.
 *
 * <p>If the views fall behind, the {@link Backlog} makes tasks wait, or drops them if a view has stalled.
 */
public final class Recorder implements Observer {

    /** How long the thread waits for another run. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    /** Events that are younger are passed on later, because an earlier one may still come. */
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

    /** What the thread's code belongs to, as this recorder knows it: there may be others. */
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Caller> caller = new ThreadLocal<>();

    /** Beginnings and ends of runs that the views do not know yet. */
    private final Queue<Runnable> runEvents = new ConcurrentLinkedQueue<>();

    /** Held while views are called. Fair, so that the recorder's thread cannot starve a caller that wants to finish its run. */
    private final ReentrantLock viewing = new ReentrantLock(true);

    // Guarded by this.
    private final List<RecordedRun> runs = new ArrayList<>();
    private @Nullable Thread thread;

    /**
     * Where a run is called.
     *
     * @param task the task whose code calls it; null if there is none
     * @param time when it was called, if it begins later on another thread, as the stages of a pipeline do; otherwise null
     */
    private record Caller(@Nullable RecordedTask task, @Nullable Long time) {}

    /** @param interval the time between two calls of the views */
    public Recorder(Duration interval, List<RunView> views) {
        this(interval, views, System::nanoTime);
    }

    /** Creates a recorder that costs callers as little as possible. Whoever reads a view calls {@link #update} before. */
    public static Recorder inBackground(Duration interval, List<RunView> views) {
        return new Recorder(interval, views, System::nanoTime, false, () -> {});
    }

    /** Creates a recorder that runs {@code followUp} each time it has called the views, without its lock and possibly concurrently. */
    public static Recorder withFollowUp(Duration interval, List<RunView> views, Runnable followUp) {
        return new Recorder(interval, views, System::nanoTime, true, followUp);
    }

    /** @param clock like {@link System#nanoTime} */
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

    // Events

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

    /** Makes the task that of the calling thread. */
    Propagator.Restore enter(RecordedTask task) {
        return enter(new Caller(task, null));
    }

    private Propagator.Restore enter(Caller inner) {
        Caller outer = caller.get();
        caller.set(inner);
        return () -> caller.set(outer);
    }

    /**
     * Shows the end of a run. The caller does that itself, so that views are complete when the call returns; if it is interrupted while a view is
     * busy, the recorder's thread does it.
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
            ObserverThrottle.runWithProgress(backlog::progress, this::showEnds); // a slow disk must not get the observer disabled
        } else if (isFull) {
            backlog.awaitRoom();
        }
    }

    private void showEnds() {
        boolean wasInterrupted = Thread.interrupted();
        try {
            if (!viewing.tryLock()) { // callers may overtake each other, which saves context switches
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

    /** Passes on what has happened. */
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

    // Calling the views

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
        } catch (RuntimeException | Error e) { // of a view; the next run or a full backlog starts another thread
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

    /** Must be called with the lock. */
    private void updateViews() {
        List<RecordedRun> inProgress;
        synchronized (this) {
            inProgress = List.copyOf(runs);
        }
        showRunEvents(); // after the copy, so that the views know all these runs
        long settled = nanoTime() - UNSETTLED.toNanos();
        inProgress.forEach(run -> run.update(settled, views));
        views.forEach(RunView::flush);
    }

    /** Must be called with the lock. */
    private void showRunEvents() {
        for (Runnable event = runEvents.poll(); event != null; event = runEvents.poll()) {
            event.run();
        }
    }
}
