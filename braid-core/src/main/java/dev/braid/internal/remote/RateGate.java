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
 * Makes rates hold for the moments at which functions start on members. Used under the lock of the {@link Cluster}.
 *
 * <p>A task takes its tokens before it looks for a member. In the opposite order, tasks would occupy resources and shared permits while
 * they queue for the rate. If it is delayed by more than {@link #JITTER_NANOS} after that, or is rerun, it must {@linkplain RemoteTokens
 * renew} them at the moment when it is sent. If none are available, its own thread waits for them, and then has it placed again.
 *
 * <p>Meanwhile the task keeps its resources and its permit, or it could starve between two busy limits. It gives them up after
 * {@link #HOLD_NANOS}, which doubles each time.
 *
 * <p>Tasks that wait at a member cannot be renewed, so only as many are sent in advance as the rates allow within the jitter and the
 * network's latency. That is enough to sustain the rates. A member returns a task that misses its {@linkplain StartDeadlines deadline}.
 */
final class RateGate {

    /** The time that it may take to send a task that does not have to wait. */
    private static final long PROMPT_NANOS = 1_000_000;

    /** The delay that counts as network jitter. */
    private static final long JITTER_NANOS = 20_000_000;

    private static final long HOLD_NANOS = 1_000_000_000;

    /** The tokens of one task, and what has happened to it at the gate. */
    static final class Pacing {

        final RemoteTokens tokens;
        private boolean isWaiting;
        private boolean hasWaited;
        private boolean isSentAhead; // whether it may have had to wait at its member
        private long latencyNanos; // of the connection to that member
        private int expiredHolds;

        Pacing(RemoteTokens tokens) {
            this.tokens = tokens;
        }
    }

    /** What a task keeps while it waits for tokens, besides its permit. */
    private record Hold(@Nullable SentReservation resources, long until) {}

    private final SharedPermits permits;
    private final AwakeClock clock;
    private final Map<SentTask, Hold> holds = new LinkedHashMap<>();

    /** The runs that have filled a member. They share the allowance for tasks in advance, because they may share their rates. */
    private final Set<RemoteRun> sendingAhead = new HashSet<>();

    RateGate(SharedPermits permits, AwakeClock clock) {
        this.permits = permits;
        this.clock = clock;
    }

    /** Returns whether a task may be sent now. Otherwise its thread is woken to wait for tokens, and {@code resources} are kept for it. */
    boolean admit(SentTask task, MemberLink link, @Nullable SentReservation resources, Changes changes) {
        Pacing pacing = task.pacing;
        if (pacing == null) {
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

    /** Aborts a task's wait for tokens and releases its resources. Returns false if it was not waiting. */
    boolean cancelWait(SentTask task, Changes changes) {
        if (task.pacing == null || !task.pacing.isWaiting) {
            return false;
        }
        SentReservation resources = leave(task);
        if (resources != null) {
            resources.release(changes);
        }
        return true;
    }

    /** Ends a task's wait for tokens. Returns the resources that it still has, which the caller must use or release. */
    @Nullable SentReservation leave(SentTask task) {
        Objects.requireNonNull(task.pacing).isWaiting = false;
        Hold hold = holds.remove(task);
        return hold == null ? null : hold.resources;
    }

    void expireHolds(Changes changes) {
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

    /** Corrects the charge of a task that may have waited at its member. Called by the task's thread, without the lock. */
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
     * The round trips for reservations do not count: they delay every task alike, which does not change the rate. The tokens of an
     * enclosing local task may have paid for other work too, so only an outage makes them late.
     */
    private long delayNanos(RemoteRun run, Pacing pacing, MemberLink link) {
        long age = pacing.tokens.ageNanos();
        if (!run.hasRates() && !pacing.hasWaited && age <= clock.withGaps() - link.availableSince) {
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
