package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.TaskRunnable;
import dev.braid.internal.attempt.HedgeSource;
import dev.braid.internal.attempt.PartAttempt;
import dev.braid.internal.attempt.PausableTimer;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.PartTokens;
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
 * <p>After the wait, a part passes its rate limits again; see {@link PartTokens}. It does so last, with its permits in hand, because parts
 * would bunch up again if they then had to wait for permits.
 */
final class PartWaits {

    /** @param isFirm whether the part can do nothing else until the awaited part has finished */
    private record PartWait(PartFork<?> waiter, PartFork<?> awaited, ContextNode context, boolean isFirm) {

        boolean isBlocked() {
            return !awaited.hasEnded() && !context.isCancelledHereOrAbove();
        }
    }

    /** The code that reads a part, with the timers and tokens of the parts that enclose it. */
    private static final class Caller {

        final ContextNode context;
        final List<PausableTimer> timers = new ArrayList<>();
        final List<PartTokens> tokens = new ArrayList<>();

        /** Null if the code is not known to belong to a part of this call. */
        @Nullable PartFork<?> part;

        /** Whether the code runs directly in the part's only attempt, rather than in a hedge, a nested call or a context of its own. */
        boolean isDirect;

        Caller(ContextNode context) {
            this.context = context;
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

    /** Runs {@code block}, which waits for {@code awaited}, unless that part has finished. Then waits for the caller's rate limits. */
    void await(PartFork<?> awaited, TaskRunnable<RuntimeException> block) throws InterruptedException {
        Caller caller = findCaller(CurrentContext.node());
        if (caller == null) {
            if (!awaited.hasEnded()) {
                block.run();
            }
            return;
        }
        if (!awaited.hasEnded()) {
            caller.tokens.forEach(tokens -> tokens.onWaiting(awaited));
            awaitPart(caller, awaited, block);
            caller.tokens.forEach(tokens -> tokens.onWaiting(awaited)); // another thread of the part may have been counted meanwhile
        }
        for (PartTokens tokens : caller.tokens) {
            if (!tokens.hasRead(awaited)) {
                awaitTokens(caller, tokens, awaited);
            }
        }
    }

    /** Returns null if the calling code is not inside this call, or no part waits for it. */
    private @Nullable Caller findCaller(ContextNode context) {
        var caller = new Caller(context);
        for (ContextNode node = context; node != scope.context(); node = node.enclosingContext()) {
            if (node == null || (!ContextNode.isCancellable(node) && !node.isShielding())) {
                return null; // no part waits for the code in a detached context
            }
            if (node.ownMovingDeadline() instanceof PartAttempt attempt) {
                caller.timers.add(attempt);
                caller.part = (PartFork<?>) attempt.part(); // the outermost one is of this call
            }
            if (node instanceof PartTokens tokens) {
                caller.tokens.add(tokens);
            }
        }
        TaskWorker worker = CurrentTask.worker();
        if (worker != null && PartTask.partOf(worker.task(worker.index())) instanceof PartFork<?> part && part.isOf(scope)) {
            caller.part = part;
            if (worker.run().source() instanceof HedgeSource hedge) {
                caller.timers.add(hedge);
            } else {
                caller.isDirect = CurrentContext.isDirectlyInTask();
            }
        }
        if (caller.part == null || !caller.part.isOf(scope)) {
            caller.part = null;
            caller.timers.clear();
        }
        return caller;
    }

    private void awaitPart(Caller caller, PartFork<?> awaited, TaskRunnable<RuntimeException> block) throws InterruptedException {
        if (caller.part == null || caller.context.isCancelled()) {
            block.run();
            return;
        }
        var wait = new PartWait(caller.part, awaited, caller.context, caller.isDirect);
        List<PausableTimer> timers = add(wait) ? caller.timers : List.of();
        timers.forEach(PausableTimer::pause);
        try {
            block.run();
        } finally {
            remove(wait);
            timers.forEach(PausableTimer::resume);
        }
    }

    /** As at the start of an attempt, the wait for tokens counts against neither the task timeout nor the hedge delay. */
    private static void awaitTokens(Caller caller, PartTokens tokens, PartFork<?> awaited) throws InterruptedException {
        caller.timers.forEach(PausableTimer::pause);
        try {
            tokens.resumeAfter(awaited);
        } finally {
            caller.timers.forEach(PausableTimer::resume);
        }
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
