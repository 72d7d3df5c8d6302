package dev.braid.internal.run;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.internal.context.DrainSignal;
import dev.braid.internal.crew.Crew;
import dev.braid.internal.host.Timer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Drains one run: stops starting tasks, but lets the running ones finish. A drain is a postponed cancellation, in three steps:
 *
 * <ol>
 * <li>The cause is set, and the input is closed. A parallel stage reads the rest of its input instead, to report it as unstarted.
 * <li>Work that has not started gives up with a {@code CancelledException} that has this cause, and so counts as cancelled. That includes
 *     waits for permits, tokens, a backoff or a cluster member. The run's context is not cancelled, so nested calls go on.
 * <li>Once no task is running, the context is cancelled if a task has failed or work was left undone. Exceptions, unstarted elements and
 *     observers therefore need no second implementation.
 * </ol>
 *
 * <p>A read that blocks would keep the run from reaching the last step, as would a scope's block that waits for a failed fork. A timer
 * cancels such a run, but only after its tasks have finished, because an interrupted read could close a resource that they share.
 */
public final class Drainer implements DrainState, LiveRun.Drainable {

    private static final long IDLE_CHECK_NANOS = 100_000_000;

    private final RunContext context;
    private final RunProgress progress;
    private final UnstartedTasks unstarted;

    /** Written before the run starts. */
    private @Nullable Crew crew;

    /** Null unless the run is a parallel stage that can drain. */
    private final @Nullable DrainableStage stage;

    /** Null unless the run executes the attempts of another run's task. */
    private final @Nullable DrainState followed;

    /** Whether the run is set up; written by the thread that starts it, before that thread checks for a request. */
    private volatile boolean acceptsRequests;

    /** Why the run is draining, or null; set once, under the lock. */
    private volatile @Nullable Throwable cause;

    /** The failure that drained this run or its pipeline, or null; set once, under the lock. */
    private volatile @Nullable Throwable failure;

    /** Whether any work will not be done; written by any thread. */
    private volatile boolean hasUndoneWork;

    /** Whether the drain has tried to cancel the context; written just before that. */
    private volatile boolean hasEnded;

    /** Whether the scope's block learns of failures from a completion queue; written by the block. */
    private volatile boolean isLeftToBlock;

    /** Null until something listens. */
    @GuardedBy("this")
    private @Nullable DrainSignal signal;

    @GuardedBy("this")
    private @Nullable Timer idleCheck;

    /** How many checks in a row have found no running task; used by the timer thread. */
    private int idleChecks;

    /** Keeps the run listening to its pipeline or the run that it follows; written before the first task starts. */
    private Context.@Nullable Registration link;

    Drainer(RunContext context, RunProgress progress, UnstartedTasks unstarted, RunRole role) {
        this.context = context;
        this.progress = progress;
        this.unstarted = unstarted;
        this.stage = role.drainableStage();
        this.followed = role.enclosingDrain();
    }

    void attach(Crew ofRun) {
        crew = ofRun;
        context.live().setDrainable(this);
    }

    /** Called just before the crew starts. */
    void onRunStarting() {
        DrainableStage own = stage;
        DrainState outer = followed;
        if (own != null) {
            link = own.pipeline().signal().onCancelled(() -> drainWithPipeline(own));
        } else if (outer != null) {
            link = outer.onDrain(() -> start(Objects.requireNonNull(outer.cause())));
        } else if (context.hasCancellableParent() && (context.pipeline() != null || !context.live().isBackground())) {
            acceptsRequests = true; // an executor's tasks were accepted one by one, and shutdown() already drains it
            Throwable requested = DrainRequests.causeFor(context);
            if (requested != null) {
                start(requested);
                if (context.pipeline() != null) {
                    end(); // so that it opens no resources
                }
            }
        }
    }

    @Override
    public void applyDrainRequest() {
        // Every request visits every run. Starting again would postpone the idle check.
        Throwable requested = acceptsRequests && cause == null ? DrainRequests.causeFor(context) : null;
        if (requested != null) {
            start(requested);
        }
    }

    private void drainWithPipeline(DrainableStage own) {
        if (own.isFirst()) {
            recordFailure(own.pipeline().failure());
            start(Objects.requireNonNull(own.pipeline().signal().ownCause()));
        }
    }

    /** Drains the run, and its pipeline if it is a stage. */
    void startAfter(Throwable thrown) {
        recordFailure(thrown);
        if (stage != null) {
            stage.origin().onStageFailed();
            stage.pipeline().startAfter(thrown);
        }
        start(stage == null ? thrown : Objects.requireNonNull(stage.pipeline().signal().ownCause()));
    }

    private synchronized void recordFailure(@Nullable Throwable thrown) {
        failure = failure == null ? thrown : failure;
    }

    /** Drains the run, unless it is draining already. Does not wait. */
    void start(Throwable reason) {
        if (stage != null) {
            unstarted.keepElements();
        }
        DrainSignal listeners;
        synchronized (this) {
            cause = cause == null ? reason : cause;
            listeners = signal;
        }
        Throwable first = Objects.requireNonNull(cause);
        PipelineReporter pipeline = context.pipeline();
        if (pipeline != null) {
            pipeline.drain().start(first);
            return;
        }
        stopInput();
        if (listeners != null) {
            listeners.cancel(first);
        }
        if (mayStall()) {
            scheduleIdleCheck();
        }
    }

    private void stopInput() {
        if (stage == null) {
            progress.source().close();
            Objects.requireNonNull(crew).closeIfDone();
        } else {
            stage.input().divertRest();
            Objects.requireNonNull(crew).ensureWorkers();
        }
    }

    /** Cancelling a stage's read loses the elements in the batches and buffers upstream, so only a failure does, and only if it must. */
    private boolean mayStall() {
        if (stage != null) {
            return failure != null && stage.isFirst() && stage.pipeline().hasBlockingSource();
        }
        return progress.hasForks() ? failure != null : progress.size().isEmpty();
    }

    private synchronized void scheduleIdleCheck() {
        if (idleCheck != null) {
            idleCheck.cancel();
        }
        idleCheck = context.isCompleted() ? null : context.host().schedule(IDLE_CHECK_NANOS, this::cancelIfIdle);
    }

    private void cancelIfIdle() {
        if (isLeftToBlock || context.ownCause() != null) {
            return;
        }
        idleChecks = progress.hasTaskAtWork() ? 0 : idleChecks + 1;
        if (idleChecks < 2) { // the run needs a moment to finish by itself
            scheduleIdleCheck();
        } else if (progress.hasForks() || !Objects.requireNonNull(crew).isClosed()) {
            hasEnded = true;
            context.cancelWithoutWaiting(finalCause());
        }
    }

    /** Makes a scope's block, which is reading results, stay uncancelled until it has reached the failure. */
    public void leaveToBlock() {
        isLeftToBlock = true;
    }

    // While draining

    @Override
    public boolean isDraining() {
        return cause != null;
    }

    @Override
    public @Nullable Throwable cause() {
        return cause;
    }

    /** Exempts the element that a stage was waiting for, which may be a partial batch, unless it could overtake its key. */
    @Override
    public boolean stops(long index) {
        return cause != null
                && context.pipeline() == null
                && !(stage != null && failure == null && stage.input().wasAwaited(index) && !progress.hasLimitPerKey());
    }

    @Override
    public CancelledException exception() {
        return DrainSignal.stoppedBy(Objects.requireNonNull(cause));
    }

    /** Returns whether {@code thrown} merely reports this drain. */
    public boolean isCauseOf(Throwable thrown) {
        return cause != null && thrown instanceof CancelledException && thrown.getCause() == cause;
    }

    @Override
    public Context.@Nullable Registration onDrain(Runnable action) {
        if (!acceptsRequests && link == null && !progress.plan().failures().drains()) {
            return null;
        }
        DrainSignal listeners;
        synchronized (this) {
            listeners = signal = signal == null ? new DrainSignal(context.host()) : signal;
        }
        Throwable known = cause;
        if (known != null) {
            listeners.cancel(known); // the signal may be newer than the drain
        }
        return listeners.onCancelled(action);
    }

    /** Records that some work will not be done. */
    void onWorkUndone() {
        hasUndoneWork = true;
    }

    public boolean hasUndoneWork() {
        return hasUndoneWork && cause != null;
    }

    // When no task is running

    /** Cancels the context, because the drain has left the run incomplete. */
    void end() {
        hasEnded = true;
        context.cancel(finalCause());
    }

    private Throwable finalCause() {
        // A stage that another stage's failure has drained reports the pipeline's cause, by which later stages recognize the drain.
        return Objects.requireNonNull(failure == null || stage != null ? cause : failure);
    }

    /** Returns whether the drain, and nothing else, has cancelled the context. */
    public boolean hasCancelledRun() {
        return hasEnded && context.ownCause() == finalCause();
    }

    /** Called after the run's context has completed. */
    void close() {
        if (link != null) {
            link.remove();
        }
        if (cause != null) {
            scheduleIdleCheck(); // only cancels the timer
        }
    }
}
