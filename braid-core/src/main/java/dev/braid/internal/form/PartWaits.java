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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Pauses the task timeout and hedge delay of a part while it waits for another part of the same call.
 *
 * <p>A paused timeout cannot break a deadlock, so this class records who waits for whom. What happens to a wait that completes a deadlock
 * depends on the best {@link WaitExit} of the waits in it:
 * <ul>
 * <li>A part's own deadline will break it, so nothing needs to happen.
 * <li>The task timeouts of optional parts run again. A required part's timeout stays paused, because it would fail the call.
 * <li>A wait in a hedge, a nested call or a context of its own may be abandoned, as in a race with a cache. In case it is not, the new
 *     waiter's task timeout keeps running or, if it has none, the timeouts of the others run again.
 * <li>Otherwise, the wait throws.
 * </ul>
 *
 * <p>After the wait, a part passes its rate limits again; see {@link PartTokens}. It does so last, with its permits in hand, because parts
 * would bunch up again if they then had to wait for permits.
 */
final class PartWaits {

    /** What can finish a wait if the awaited part never does, from worst to best. */
    private enum WaitExit {
        /** Nothing, short of failing the whole call. */
        NONE,
        /** Possibly other code of the waiting part, because the wait is in a hedge, a nested call or a context of its own. */
        UNKNOWN,
        /** The task timeout of an optional part, unless it is paused. */
        TASK_TIMEOUT,
        /** The part's own deadline. */
        DEADLINE
    }

    private static final class PartWait {

        final PartFork<?> waiter;
        final PartFork<?> awaited;
        final ContextNode context;
        final WaitExit exit;

        /** The timers that are paused for this wait. Used under the lock of the {@code PartWaits}. */
        final List<PausableTimer> paused = new ArrayList<>();

        PartWait(PartFork<?> waiter, PartFork<?> awaited, ContextNode context, WaitExit exit) {
            this.waiter = waiter;
            this.awaited = awaited;
            this.context = context;
            this.exit = exit;
        }

        boolean isBlocked() {
            return !awaited.hasEnded() && !context.isCancelledHereOrAbove();
        }

        /** Leaves the hedge delay paused, because only the waiting thread can resume it, and a hedge would wait too. */
        void resumeTaskTimeouts() {
            paused.stream().filter(PartAttempt.class::isInstance).forEach(PausableTimer::resume);
            paused.removeIf(PartAttempt.class::isInstance);
        }
    }

    /** The code that reads a part, with the timers and tokens of the parts that enclose it. */
    private static final class PartReader {

        final ContextNode context;
        final List<PausableTimer> timers = new ArrayList<>();
        final List<PartTokens> tokens = new ArrayList<>();

        /** Null if the code is not known to belong to a part of this call. */
        @Nullable PartFork<?> part;

        /** Whether the code runs directly in the part's only attempt, rather than in a hedge, a nested call or a context of its own. */
        boolean isDirect;

        PartReader(ContextNode context) {
            this.context = context;
        }

        boolean hasTaskTimeout() {
            return timers.stream().anyMatch(PartAttempt.class::isInstance);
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
        PartReader caller = findCaller(CurrentContext.node());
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
    private @Nullable PartReader findCaller(ContextNode context) {
        var caller = new PartReader(context);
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

    private void awaitPart(PartReader caller, PartFork<?> awaited, TaskRunnable<RuntimeException> block) throws InterruptedException {
        if (caller.part == null || caller.context.isCancelled()) {
            block.run();
            return;
        }
        var wait = new PartWait(caller.part, awaited, caller.context, exitOf(caller, caller.part));
        add(wait, caller);
        try {
            block.run();
        } finally {
            remove(wait);
        }
    }

    private WaitExit exitOf(PartReader caller, PartFork<?> part) {
        if (!caller.isDirect) {
            return WaitExit.UNKNOWN;
        }
        if (caller.context.fixedDeadlineNanos() != scope.context().fixedDeadlineNanos()) {
            return WaitExit.DEADLINE;
        }
        return part.isOptional() && caller.hasTaskTimeout() ? WaitExit.TASK_TIMEOUT : WaitExit.NONE;
    }

    /** As at the start of an attempt, the wait for tokens counts against neither the task timeout nor the hedge delay. */
    private static void awaitTokens(PartReader caller, PartTokens tokens, PartFork<?> awaited) throws InterruptedException {
        caller.timers.forEach(PausableTimer::pause);
        try {
            tokens.resumeAfter(awaited);
        } finally {
            caller.timers.forEach(PausableTimer::resume);
        }
    }

    /** Records a wait, and pauses the caller's timers unless they may be needed to break a deadlock. */
    private synchronized void add(PartWait wait, PartReader caller) {
        if (wait.exit == WaitExit.NONE && wait.isBlocked()) {
            if (!cycleOf(wait, WaitExit.NONE).isEmpty()) {
                throw deadlock(wait, "which is waiting for it, directly or through other parts; remove one of the dependencies");
            }
            if (!slotHolders(wait, WaitExit.NONE).isEmpty()) {
                throw deadlock(wait, "but waiting parts occupy all " + plan.limits().limit() + " slots of the concurrency limit;"
                        + " use FanOut.unlimited(), and limit the parts with Permits");
            }
        }
        boolean needsOwnTimeout = !deadlockOf(wait, WaitExit.UNKNOWN).isEmpty()
                || (wait.exit != WaitExit.DEADLINE && mayStarveOfSlots(wait));
        if (!needsOwnTimeout) {
            wait.paused.addAll(caller.timers);
            wait.paused.forEach(PausableTimer::pause);
        }
        for (PartWait stuck : deadlockOf(wait, WaitExit.TASK_TIMEOUT)) {
            if (stuck.exit == WaitExit.TASK_TIMEOUT || (needsOwnTimeout && !caller.hasTaskTimeout())) {
                stuck.resumeTaskTimeouts();
            }
        }
        waits.computeIfAbsent(wait.awaited, _ -> new ArrayList<>(2)).add(wait);
    }

    private synchronized void remove(PartWait wait) {
        waits.computeIfPresent(wait.awaited, (_, all) -> all.remove(wait) && all.isEmpty() ? null : all);
        wait.paused.forEach(PausableTimer::resume);
    }

    /** Returns the waits that deadlock with {@code wait}, including that one. Ignores waits with a better exit than {@code best}. */
    @GuardedBy("this")
    private List<PartWait> deadlockOf(PartWait wait, WaitExit best) {
        if (wait.exit.compareTo(best) > 0) {
            return List.of();
        }
        List<PartWait> ofSlots = slotHolders(wait, best);
        return ofSlots.isEmpty() ? cycleOf(wait, best) : ofSlots;
    }

    /** Searches backward, because usually no part is waiting for the new waiter yet. */
    @GuardedBy("this")
    private List<PartWait> cycleOf(PartWait wait, WaitExit best) {
        Map<PartFork<?>, List<PartWait>> byWaiter = new HashMap<>(Map.of(wait.waiter, new ArrayList<>()));
        Deque<PartFork<?>> unvisited = new ArrayDeque<>(byWaiter.keySet());
        while (!unvisited.isEmpty()) {
            for (PartWait other : waits.getOrDefault(unvisited.pop(), List.of())) {
                if (other.exit.compareTo(best) <= 0 && other.isBlocked()) {
                    if (!byWaiter.containsKey(other.waiter)) {
                        unvisited.push(other.waiter);
                    }
                    byWaiter.computeIfAbsent(other.waiter, _ -> new ArrayList<>()).add(other);
                }
            }
        }
        if (!byWaiter.containsKey(wait.awaited)) {
            return List.of();
        }
        List<PartWait> cycle = new ArrayList<>(List.of(wait)); // leaves out the parts that only wait for the cycle
        for (int i = 0; i < cycle.size(); i++) {
            cycle.addAll(Objects.requireNonNullElse(byWaiter.remove(cycle.get(i).awaited), List.of()));
        }
        return List.copyOf(cycle);
    }

    /** Returns the waits of the parts that occupy the concurrency limit, or none if a slot is left. */
    @GuardedBy("this")
    private List<PartWait> slotHolders(PartWait wait, WaitExit best) {
        if (!plan.limits().isLimited() || !wait.isBlocked()) {
            return List.of();
        }
        List<PartWait> blocked = new ArrayList<>(List.of(wait));
        waits.values().stream().flatMap(List::stream)
                .filter(other -> other.exit.compareTo(best) <= 0 && other.isBlocked())
                .forEach(blocked::add);
        return blocked.stream().map(each -> each.waiter).distinct().count() >= plan.limits().limit() ? blocked : List.of();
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
