package dev.braid.internal.remote;

import dev.braid.internal.limit.RemoteTokens;
import dev.braid.internal.wire.Event;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that the actual start times of tasks on members comply with the rate limits. Used under the lock of the {@link Cluster}.
 *
 * <p>A task acquires its tokens before it looks for a member. In the opposite order, tasks would occupy resources and shared permits while
 * waiting for the rate limit. If the task is then delayed by more than {@link #JITTER_NANOS}, or is rerun, it must
 * {@linkplain RemoteTokens renew} its tokens when it is sent. If no tokens are available, the task's own thread waits for them, and then
 * resubmits the task for placement.
 *
 * <p>While it waits, the task keeps its resources and its permit, because it could otherwise starve between two contended limits. The task
 * releases the resources and the permit after {@link #HOLD_NANOS}. This timeout doubles each time it expires.
 *
 * <p>Tokens cannot be renewed for tasks that are queued on a member. The number of tasks sent in advance is therefore limited to what the
 * rate limits allow within the jitter plus the network latency. That number is enough to sustain the rate. A member hands back any task
 * that misses its {@linkplain StartDeadlines start deadline}.
 */
final class RateGate {

    /** The normal time for sending a task. Delays up to this length are ignored. */
    private static final long PROMPT_NANOS = 1_000_000;

    /** The longest delay that is tolerated as network jitter. */
    private static final long JITTER_NANOS = 20_000_000;

    private static final long HOLD_NANOS = 1_000_000_000;

    /** One task's rate limit tokens, and its state in the {@link RateGate}. */
    static final class Pacing {

        final RemoteTokens tokens;
        private boolean isWaiting;
        private boolean hasWaited;
        private boolean isSentAhead; // whether the task was sent to a member without a free slot, and may have been queued there
        private long latencyNanos; // the latency of the connection to the task's member
        private int expiredHolds;

        Pacing(RemoteTokens tokens) {
            this.tokens = tokens;
        }
    }

    /**
     * The resources that a task keeps while waiting for tokens. At time {@code until}, the task must release the resources and its permit.
     */
    private record Hold(@Nullable SentReservation resources, long until) {}

    private final SharedPermits permits;
    private final AwakeClock clock;
    private final Map<SentTask, Hold> holds = new LinkedHashMap<>();

    /**
     * The runs that have filled all slots of some member. These runs split the allowance for sending tasks in advance, because they may
     * share the same rate limits.
     */
    private final Set<RemoteRun> sendingAhead = new HashSet<>();

    RateGate(SharedPermits permits, AwakeClock clock) {
        this.permits = permits;
        this.clock = clock;
    }

    /**
     * Returns whether a task may be sent now. If not, the task's thread is woken up so that it can wait for tokens, and the task keeps
     * {@code resources}.
     */
    boolean admit(SentTask task, MemberLink link, @Nullable SentReservation resources, ClusterSideEffects changes) {
        Pacing pacing = task.pacing;
        if (pacing == null) {
            if (task.run.hasRates()) { // they are too high to need tracking, but may have been lower before a resize
                task.run.capacity.limitAhead(Integer.MAX_VALUE);
            }
            return true;
        }
        RemoteTokens tokens = pacing.tokens;
        RemoteRun run = task.run;
        long delay = delayNanos(run, pacing, link);
        boolean isLate = delay > JITTER_NANOS;
        if (run.hasRates()) {
            if (!pacing.hasWaited && run.expectsLateTasks != isLate) { // a redundant write would cost every starting task a cache miss
                run.expectsLateTasks = isLate;
            }
            pacing.isSentAhead = link.isFull(run);
            pacing.latencyNanos = link.connection.latencyNanos();
            limitAhead(run, tokens, link);
        }
        if (!isLate && tokens.isComplete()) {
            if (delay > PROMPT_NANOS && !pacing.isSentAhead) {
                tokens.postpone();
            }
            return true;
        }
        if (tokens.tryRenew()) {
            return true;
        }
        holds.put(task, new Hold(resources, clock.now() + (HOLD_NANOS << pacing.expiredHolds)));
        pacing.isWaiting = true;
        pacing.hasWaited = true;
        changes.actions.add(task::wake);
        return false;
    }

    /** Aborts a task's wait for tokens and releases its resources. Returns false if the task was not waiting. */
    boolean cancelWait(SentTask task, ClusterSideEffects changes) {
        if (task.pacing == null || !task.pacing.isWaiting) {
            return false;
        }
        SentReservation resources = leave(task);
        if (resources != null) {
            resources.release(changes);
        }
        return true;
    }

    /** Ends a task's wait for tokens, and returns the resources that the task still holds. The caller must use or release them. */
    @Nullable SentReservation leave(SentTask task) {
        Objects.requireNonNull(task.pacing).isWaiting = false;
        Hold hold = holds.remove(task);
        return hold == null ? null : hold.resources;
    }

    void expireHolds(ClusterSideEffects changes) {
        long now = clock.now();
        holds.entrySet().removeIf(entry -> {
            Hold hold = entry.getValue();
            if (now < hold.until) {
                return false;
            }
            Objects.requireNonNull(entry.getKey().pacing).expiredHolds++;
            permits.release(entry.getKey(), changes);
            if (hold.resources != null) {
                hold.resources.release(changes);
            }
            return true;
        });
    }

    /**
     * Postpones a task's rate limit charge if the task seems to have started late after being queued on a member. Called by the task's
     * thread, without the lock.
     */
    static void onResult(SentTask task, Event outcome) {
        Pacing pacing = task.pacing;
        if (pacing != null && pacing.isSentAhead) {
            RemoteTokens tokens = pacing.tokens;
            long ranFor = outcome instanceof Event.Returned returned ? returned.nanos() : 0;
            if (tokens.ageNanos() - ranFor > JITTER_NANOS + pacing.latencyNanos) {
                tokens.postpone();
            }
        }
    }

    void onClosed(RemoteRun run) {
        sendingAhead.remove(run);
    }

    /**
     * Returns how long a task has been delayed since it acquired its tokens. Round trips for reservations are excluded, because they delay
     * all tasks equally and so do not change the rate. An enclosing local task may have used its tokens for other work too, so the age of
     * those tokens counts only if there has been an outage.
     */
    private long delayNanos(RemoteRun run, Pacing pacing, MemberLink link) {
        long age = pacing.tokens.ageNanos();
        if (!run.hasRates() && !pacing.hasWaited && age <= clock.hostTime() - link.availableSince) {
            return 0;
        }
        return run.needsReservations() ? age - link.connection.latencyNanos() : age;
    }

    private void limitAhead(RemoteRun run, RemoteTokens tokens, MemberLink link) {
        if (run.needsResources()) {
            return;
        }
        if (!run.full.isEmpty()) {
            sendingAhead.add(run);
        }
        long inTransit = link.connection.latencyNanos() * (run.needsReservations() ? 2 : 1);
        double tasks = tokens.attemptsAhead(JITTER_NANOS + inTransit) / Math.max(1, sendingAhead.size());
        run.capacity.limitAhead(tasks / Math.max(1, run.slotCount()));
    }
}
