package dev.braid.internal.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.RetryListener;
import dev.braid.internal.wire.Event;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lends the slots of tasks in retry backoff (the <em>lenders</em>) to other tasks of the run. Thread-safe, and never acquires another lock
 * while holding its own.
 *
 * <p>If the downstream service is down, a task that borrowed a slot would just use up its attempts too. Monitoring the failure rate would
 * reveal the outage too late. A slot is therefore lent only after proof that the service still works: the success of an attempt that was
 * sent after the failed one. Tasks with affinity are tracked separately for each owner, because a single shard may be down.
 *
 * <p>A lender's retry is additional load, which an unavailable or overloaded service would reject. So once a retry has failed, or while the
 * failure rate is rising, a lender needs a slot before it can retry. If there is no unused slot, the lender waits for the slot of the next
 * task that succeeds. If no task succeeds, the oldest lender retries from time to time (a <em>probe</em>), because the other tasks may
 * depend on that lender.
 */
final class RetrySlots implements RetryListener {

    private static final Runnable NOTHING = () -> {};

    /**
     * The lending state for one group of tasks: either the tasks whose keys have the same owner, or the tasks without an owner. Attempts
     * are identified by {@link SentTask#sequence}.
     */
    private static final class OwnerSlots {
        final @Nullable String owner;
        final NavigableSet<Long> idle = new TreeSet<>();
        final NavigableSet<Long> lent = new TreeSet<>();
        final SequencedMap<Long, Runnable> waitingLenders = new LinkedHashMap<>(); // wakeup actions, by task index
        final ServiceHealth health;

        OwnerSlots(@Nullable String owner, ServiceHealth health) {
            this.owner = owner;
            this.health = health;
        }

        /**
         * Returns how many lent slots new tasks may use. Each probe risks failing a task, so one slot is withheld per probe to compensate.
         */
        int usableLoans() {
            return Math.max(0, lent.size() - health.probes());
        }

        /**
         * Returns whether a slot is or will be available. Returns false only if all the {@code emptySlots} are set aside for probes and for
         * tasks in backoff.
         */
        boolean hasUnusedSlot(long emptySlots) {
            return idle.isEmpty() || idle.size() + health.probes() < emptySlots;
        }

        /** Returns whether {@code lender} may retry without a slot. Only the oldest lender may do so, and only when a probe is due. */
        boolean tryProbe(LastAttempt lender) {
            return lender.sequence == lent.first() && health.tryProbe();
        }
    }

    private record LastAttempt(OwnerSlots slots, long index, long sequence, RetryPlacement retry) {}

    private final RemoteRun run;

    @GuardedBy("this")
    private final Map<@Nullable String, OwnerSlots> byOwner = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, LastAttempt> byIndex = new HashMap<>();

    /** Whether any attempt has been recorded; written under the lock. */
    private volatile boolean isRecording;

    RetrySlots(RemoteRun run) {
        this.run = run;
    }

    int lent() {
        return isRecording ? sumOfLoans() : 0;
    }

    synchronized int lentAt(String owner) {
        OwnerSlots slots = byOwner.get(owner);
        return slots == null ? 0 : slots.usableLoans();
    }

    /**
     * Records the result of an attempt that ran. Called before the {@link RetryListener} methods. Until some attempt becomes a candidate
     * for a retry, this method records nothing and takes no lock.
     */
    void onResult(SentTask task, Event outcome) {
        if (isRecording || outcome instanceof Event.Threw || run.retriesResults()) {
            record(task);
        }
    }

    /** Records that a task occupies a slot again for its retry. Returns whether the task had lent out its slot. */
    synchronized boolean onSent(SentTask retry) {
        return takeBack(byIndex.remove(retry.index));
    }

    @Override
    public synchronized void onRetry(long index) {
        LastAttempt failed = byIndex.get(index);
        if (failed != null && !failed.slots.lent.contains(failed.sequence)) { // an attempt may fail before it is sent
            failed.slots.idle.add(failed.sequence);
            failed.slots.health.onFailure(failed.retry);
        }
    }

    @Override
    public boolean prolongsBackoff(long index, Runnable wakeUp) {
        LastAttempt failed = loanOf(index);
        return failed != null && queueForSlot(failed, run.cluster().emptySlots(failed.slots.owner, run), wakeUp);
    }

    @Override
    public void onSucceeded(long index) {
        if (isRecording) {
            passOnSlot(index).run();
        }
    }

    @Override
    public void onFinished(long index) {
        if (isRecording && giveUp(index)) {
            run.onLentSlotsChanged();
        }
    }

    private synchronized int sumOfLoans() {
        int sum = 0;
        for (OwnerSlots slots : byOwner.values()) {
            sum += slots.usableLoans();
        }
        return sum;
    }

    private synchronized void record(SentTask task) {
        long unrecorded = isRecording ? 0 : task.index; // roughly how many tasks succeeded before the first failure
        isRecording = true;
        OwnerSlots slots = byOwner.computeIfAbsent(task.owner, owner -> new OwnerSlots(owner, new ServiceHealth(unrecorded)));
        byIndex.put(task.index, new LastAttempt(slots, task.index, task.sequence, task.retry));
    }

    /** Returns the task's last attempt if the task has lent out its slot, or null otherwise. */
    private synchronized @Nullable LastAttempt loanOf(long index) {
        LastAttempt failed = byIndex.get(index);
        return failed != null && failed.slots.lent.contains(failed.sequence) ? failed : null;
    }

    /** Queues the lender if it must wait for a slot, and dequeues it otherwise. Returns whether the lender is now queued. */
    private synchronized boolean queueForSlot(LastAttempt failed, long emptySlots, Runnable wakeUp) {
        OwnerSlots slots = failed.slots;
        boolean isStillLent = slots.lent.contains(failed.sequence);
        if (isStillLent && !slots.hasUnusedSlot(emptySlots) && slots.health.areRetriesAtRisk() && !slots.tryProbe(failed)) {
            slots.waitingLenders.put(failed.index, wakeUp);
            return true;
        }
        slots.waitingLenders.remove(failed.index);
        return false;
    }

    /**
     * After a success, gives a slot back to a waiting lender or lends out an idle slot. Returns an action to run after releasing the lock.
     */
    private synchronized Runnable passOnSlot(long index) {
        LastAttempt success = byIndex.remove(index);
        if (success == null) {
            return NOTHING;
        }
        OwnerSlots slots = success.slots;
        slots.health.onSuccess();
        if (!slots.waitingLenders.isEmpty()) {
            Map.Entry<Long, Runnable> lender = slots.waitingLenders.pollFirstEntry();
            takeBack(byIndex.remove(lender.getKey()));
            return () -> {
                run.onLentSlotsChanged();
                lender.getValue().run();
            };
        }
        if (!slots.health.allowsLending() || slots.idle.isEmpty() || slots.idle.first() > success.sequence) {
            return NOTHING;
        }
        slots.lent.add(slots.idle.removeFirst());
        return run::onLentSlotsChanged;
    }

    private synchronized boolean giveUp(long index) {
        LastAttempt failed = byIndex.remove(index);
        if (failed != null) {
            failed.slots.health.onFailure(failed.retry);
        }
        return takeBack(failed);
    }

    private synchronized boolean takeBack(@Nullable LastAttempt attempt) {
        if (attempt == null) {
            return false;
        }
        attempt.slots.idle.remove(attempt.sequence);
        attempt.slots.waitingLenders.remove(attempt.index);
        return attempt.slots.lent.remove(attempt.sequence);
    }
}
