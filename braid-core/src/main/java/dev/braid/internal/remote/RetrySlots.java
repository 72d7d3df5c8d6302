package dev.braid.internal.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.RetryListener;
import dev.braid.internal.wire.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableSet;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Lends the slots of tasks that wait for their next attempt to other tasks of the run. Thread-safe, and takes no other lock under its own.
 *
 * <p>During an outage of the called service, each additional task would only use up its attempts too. A failure rate shows that too late.
 * So each slot is lent only after proof that the service still works: the success of an attempt that was sent after the failed one. Tasks
 * with affinity are judged separately for each owner, because one shard may be down alone.
 *
 * <p>A loan must not cost the lender its attempts either. So if retries have failed or failures are rising, and running tasks and tasks in
 * backoff hold all slots, a lender waits for the slot of the next task that succeeds. It then neither retries during an outage nor adds
 * load to a service that is at its limit.
 */
final class RetrySlots implements RetryListener {

    /** No slot is lent while more than this share of attempts fail. */
    private static final double MAX_FAILURE_RATE = 0.5;

    /** Nor while the failure rate exceeds the run's average by this factor, because the service will probably recover. */
    private static final double MAX_RISE = 1.5;

    /** The weight of an attempt in the failure rate: one in this many. */
    private static final int MEMORY = 16;

    // A failed retry suggests that the service is overloaded, and needs the relief that backoff provides. Lending then stops for this many
    // successes.
    private static final int COOLDOWN_AFTER_RETRY = 8;
    private static final int COOLDOWN_AFTER_LAST_RETRY = 100;

    private static final Runnable NOTHING = () -> {};

    /** The tasks with one owner, or those without any. Attempts are identified by {@link SentTask#sequence}. */
    private static final class OwnerSlots {
        final @Nullable String owner;
        final NavigableSet<Long> idle = new TreeSet<>();
        final Set<Long> lent = new HashSet<>();
        final SequencedMap<Long, Runnable> waitingLenders = new LinkedHashMap<>(); // how to wake them, by task index
        private long successes;
        private long failures;
        private double failureRate;
        private int cooldown;
        private boolean hasFailedRetry;

        OwnerSlots(@Nullable String owner, long successes) {
            this.owner = owner;
            this.successes = successes;
        }

        void onFailure(int successesNeeded) {
            failures++;
            hasFailedRetry |= successesNeeded > 0;
            failureRate += (1 - failureRate) / MEMORY;
            cooldown = Math.max(cooldown, successesNeeded);
        }

        void onSuccess() {
            successes++;
            failureRate -= failureRate / MEMORY;
            cooldown = Math.max(0, cooldown - 1);
        }

        boolean areRetriesAtRisk() {
            return hasFailedRetry || !isHealthy();
        }

        boolean isHealthy() {
            double usualRate = (double) failures / (failures + successes);
            return cooldown == 0 && failureRate <= Math.min(MAX_FAILURE_RATE, MAX_RISE * usualRate + 1.0 / MEMORY);
        }
    }

    private record LastAttempt(OwnerSlots slots, long index, long sequence, boolean isRetry) {}

    private final RemoteRun run;

    @GuardedBy("this")
    private final Map<@Nullable String, OwnerSlots> byOwner = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, LastAttempt> byIndex = new HashMap<>();

    /** Whether any attempt has been recorded; written under the lock. */
    private volatile boolean isRecording;

    /** The number of lent slots; written under the lock. */
    private volatile int lent;

    RetrySlots(RemoteRun run) {
        this.run = run;
    }

    int lent() {
        return lent;
    }

    synchronized int lentAt(String owner) {
        OwnerSlots slots = byOwner.get(owner);
        return slots == null ? 0 : slots.lent.size();
    }

    /** Called before the listener methods for an attempt that ran. Until one may be retried, nothing is recorded or locked. */
    void onAnswered(SentTask task, Event outcome) {
        if (isRecording || outcome instanceof Event.Threw || run.retriesResults()) {
            record(task);
        }
    }

    /** Records that a retry occupies a slot again. Returns whether its task had lent one. */
    synchronized boolean onSent(SentTask retry) {
        return takeBack(byIndex.remove(retry.index));
    }

    @Override
    public synchronized void onRetry(long index) {
        LastAttempt failed = byIndex.get(index);
        if (failed != null && !failed.slots.lent.contains(failed.sequence)) { // an attempt may fail before it is sent
            failed.slots.idle.add(failed.sequence);
            failed.slots.onFailure(failed.isRetry ? COOLDOWN_AFTER_RETRY : 0);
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

    private synchronized void record(SentTask task) {
        long unrecorded = isRecording ? 0 : task.index; // about this many tasks have succeeded before the first failure
        isRecording = true;
        OwnerSlots slots = byOwner.computeIfAbsent(task.owner, owner -> new OwnerSlots(owner, unrecorded));
        byIndex.put(task.index, new LastAttempt(slots, task.index, task.sequence, task.retry.isRetry()));
    }

    /** Returns the task's last attempt if its slot is lent. */
    private synchronized @Nullable LastAttempt loanOf(long index) {
        LastAttempt failed = byIndex.get(index);
        return failed != null && failed.slots.lent.contains(failed.sequence) ? failed : null;
    }

    /** Returns false if the lender need not wait, for example because tasks in backoff do not hold all the {@code emptySlots}. */
    private synchronized boolean queueForSlot(LastAttempt failed, long emptySlots, Runnable wakeUp) {
        OwnerSlots slots = failed.slots;
        if (slots.lent.contains(failed.sequence) && slots.areRetriesAtRisk() && slots.idle.size() >= Math.max(1, emptySlots)) {
            slots.waitingLenders.put(failed.index, wakeUp);
            return true;
        }
        slots.waitingLenders.remove(failed.index);
        return false;
    }

    /** Uses a success to return one slot, or else to lend one. Returns what remains to be done without the lock. */
    private synchronized Runnable passOnSlot(long index) {
        LastAttempt success = byIndex.remove(index);
        if (success == null) {
            return NOTHING;
        }
        OwnerSlots slots = success.slots;
        slots.onSuccess();
        if (!slots.waitingLenders.isEmpty()) {
            Map.Entry<Long, Runnable> lender = slots.waitingLenders.pollFirstEntry();
            takeBack(byIndex.remove(lender.getKey()));
            return () -> {
                run.onLentSlotsChanged();
                lender.getValue().run();
            };
        }
        if (!slots.isHealthy() || slots.idle.isEmpty() || slots.idle.first() > success.sequence) {
            return NOTHING;
        }
        slots.lent.add(slots.idle.removeFirst());
        lent++;
        return run::onLentSlotsChanged;
    }

    private synchronized boolean giveUp(long index) {
        LastAttempt failed = byIndex.remove(index);
        if (failed != null) {
            failed.slots.onFailure(failed.isRetry ? COOLDOWN_AFTER_LAST_RETRY : 0);
        }
        return takeBack(failed);
    }

    private synchronized boolean takeBack(@Nullable LastAttempt attempt) {
        if (attempt == null) {
            return false;
        }
        attempt.slots.idle.remove(attempt.sequence);
        attempt.slots.waitingLenders.remove(attempt.index);
        boolean wasLent = attempt.slots.lent.remove(attempt.sequence);
        lent -= wasLent ? 1 : 0;
        return wasLent;
    }
}
