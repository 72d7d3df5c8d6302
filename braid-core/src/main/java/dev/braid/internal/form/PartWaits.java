package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.TaskRunnable;
import dev.braid.internal.attempt.HedgeSource;
import dev.braid.internal.attempt.PartAttempt;
import dev.braid.internal.attempt.PausableTimer;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.CurrentTask;
import dev.braid.internal.run.PartTask;
import dev.braid.internal.run.TaskWorker;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the task timeout and hedge delay of a part while it waits for another part of the same call.
 *
 * <p>A paused timeout cannot break a deadlock, so this class records who waits for whom. A wait that is certain to deadlock throws. A wait
 * in a hedge, a nested call or a context of its own may be abandoned, as in a race with a cache. If a deadlock depends on such a wait, the
 * timeout keeps running instead.
 *
 * <p>A part keeps its rate limit tokens across the wait. Taking new ones afterward would prevent a burst, but charges many parts twice: at
 * 90% of a quota and with a dependency that takes 700 ms, 16 to 30% of the calls then missed a two-second deadline that all had met.
 */
final class PartWaits {

    /** @param isFirm whether the part can do nothing else until the awaited part has finished */
    private record PartWait(PartFork<?> waiter, PartFork<?> awaited, ContextNode context, boolean isFirm) {

        boolean isBlocked() {
            return !awaited.hasEnded() && !context.isCancelledHereOrAbove();
        }
    }

    private final ScopeRun<?> scope;
    private final RunPlan plan;

    /** The waits in progress, by the awaited part. */
    @GuardedBy("this")
    private final Map<PartFork<?>, List<PartWait>> waits = new HashMap<>();

    PartWaits(ScopeRun<?> scope, RunPlan plan) {
        this.scope = scope;
        this.plan = plan;
    }

    /** Runs {@code block}, which waits for {@code awaited}. */
    void await(PartFork<?> awaited, TaskRunnable<RuntimeException> block) throws InterruptedException {
        ContextNode context = CurrentContext.node();
        List<PausableTimer> timers = new ArrayList<>();
        PartWait wait = context.isCancelled() ? null : waitOfCaller(awaited, context, timers);
        if (wait == null) {
            block.run();
            return;
        }
        if (!add(wait)) {
            timers.clear();
        }
        timers.forEach(PausableTimer::pause);
        try {
            block.run();
        } finally {
            remove(wait);
            timers.forEach(PausableTimer::resume);
        }
    }

    /** Adds the calling part's timers to {@code timers}. Returns null if the caller is not known to be a part of this call. */
    private @Nullable PartWait waitOfCaller(PartFork<?> awaited, ContextNode context, List<PausableTimer> timers) {
        PartFork<?> waiter = null;
        for (ContextNode node = context; node != scope.context(); node = node.enclosingContext()) {
            if (node == null || (!ContextNode.isCancellable(node) && !node.isShielding())) {
                return null; // no part waits for the code in a detached context
            }
            if (node.ownMovingDeadline() instanceof PartAttempt attempt) {
                timers.add(attempt);
                waiter = (PartFork<?>) attempt.part(); // the outermost one is of this call
            }
        }
        TaskWorker worker = CurrentTask.worker();
        if (worker != null && PartTask.partOf(worker.task(worker.index())) instanceof PartFork<?> part && part.isOf(scope)) {
            if (worker.run().source() instanceof HedgeSource hedge) {
                timers.add(hedge);
                return new PartWait(part, awaited, context, false);
            }
            return new PartWait(part, awaited, context, CurrentContext.isDirectlyInTask());
        }
        return waiter == null || !waiter.isOf(scope) ? null : new PartWait(waiter, awaited, context, false);
    }

    /** Records a wait, and returns whether it will finish without the help of a task timeout. */
    private synchronized boolean add(PartWait wait) {
        if (wait.isFirm && wait.isBlocked()) {
            if (closesCycle(wait, PartWait::isFirm)) {
                throw deadlock(wait, "which is waiting for it, directly or through other parts; remove one of the dependencies");
            }
            if (fillsSlots(wait, PartWait::isFirm)) {
                throw deadlock(wait, "but waiting parts occupy all " + plan.limits().limit() + " slots of the concurrency limit;"
                        + " use FanOut.unlimited(), and limit the parts with Permits");
            }
        }
        boolean mayDeadlock = closesCycle(wait, _ -> true) || fillsSlots(wait, _ -> true) || mayStarveOfSlots(wait);
        waits.computeIfAbsent(wait.awaited, _ -> new ArrayList<>(2)).add(wait);
        return !mayDeadlock;
    }

    private synchronized void remove(PartWait wait) {
        waits.computeIfPresent(wait.awaited, (_, all) -> all.remove(wait) && all.isEmpty() ? null : all);
    }

    /** Searches backward, because usually no part is waiting for the new waiter yet. */
    @GuardedBy("this")
    private boolean closesCycle(PartWait wait, Predicate<PartWait> counts) {
        Set<PartFork<?>> blocked = new HashSet<>(List.of(wait.waiter));
        Deque<PartFork<?>> unvisited = new ArrayDeque<>(blocked);
        while (!unvisited.isEmpty()) {
            for (PartWait other : waits.getOrDefault(unvisited.pop(), List.of())) {
                if (counts.test(other) && other.isBlocked() && blocked.add(other.waiter)) {
                    unvisited.push(other.waiter);
                }
            }
        }
        return blocked.contains(wait.awaited);
    }

    @GuardedBy("this")
    private boolean fillsSlots(PartWait wait, Predicate<PartWait> counts) {
        if (!plan.limits().isLimited()) {
            return false;
        }
        Set<PartFork<?>> blocked = new HashSet<>(List.of(wait.waiter));
        waits.values().stream().flatMap(List::stream).filter(counts.and(PartWait::isBlocked)).forEach(other -> blocked.add(other.waiter));
        return wait.isBlocked() && blocked.size() >= plan.limits().limit();
    }

    /** Returns whether the slot that the awaited part needs may be occupied by a part that is queued for the waiter's permits. */
    private boolean mayStarveOfSlots(PartWait wait) {
        return wait.awaited.follows(wait.waiter)
                && !plan.attempts().shared().permits().isEmpty()
                && plan.limits().isLimited()
                && scope.unfinishedForks() > plan.limits().limit();
    }

    private IllegalStateException deadlock(PartWait wait, String why) {
        return new IllegalStateException(
                plan.label() + ": deadlock: " + wait.waiter.describe() + " waits for " + wait.awaited.describe() + ", " + why);
    }
}
