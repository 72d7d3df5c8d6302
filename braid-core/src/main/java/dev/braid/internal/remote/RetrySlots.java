package dev.braid.internal.remote;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.RetryListener;
import dev.braid.internal.wire.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableSet;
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
 * <p>The tasks that had lent their slots before an outage would fail in addition to those that use the slots. So they stay in backoff for
 * as long as the others keep probing the service in vain.
 */
final class RetrySlots implements RetryListener {

    /** No slot is lent while more than this share of attempts fail. */
    private static final double MAX_FAILURE_RATE = 0.5;

    /** The weight of an attempt in the failure rate: one in this many. */
    private static final int MEMORY = 16;

    // A failed retry suggests that the service is overloaded, and needs the relief that backoff provides. Lending then stops for this many
    // successes.
    private static final int COOLDOWN_AFTER_RETRY = 8;
    private static final int COOLDOWN_AFTER_LAST_RETRY = 100;

    /** This many failures in a row indicate an outage. */
    private static final int OUTAGE_FAILURES = 4;

    /** The tasks with one owner, or those without any. Attempts are identified by {@link SentTask#sequence}. */
    private static final class OwnerSlots {
        final NavigableSet<Long> idle = new TreeSet<>();
        final Set<Long> lent = new HashSet<>();
        long failuresInARow;
        private double failureRate;
        private int cooldown;

        void onFailure(int successesNeeded) {
            failuresInARow++;
            failureRate += (1 - failureRate) / MEMORY;
            cooldown = Math.max(cooldown, successesNeeded);
        }

        void onSuccess() {
            failuresInARow = 0;
            failureRate -= failureRate / MEMORY;
            cooldown = Math.max(0, cooldown - 1);
        }

        boolean isHealthy() {
            return cooldown == 0 && failureRate <= MAX_FAILURE_RATE;
        }
    }

    private record LastAttempt(OwnerSlots slots, long sequence, boolean isRetry) {}

    private final Runnable onChanged;

    @GuardedBy("this")
    private final Map<@Nullable String, OwnerSlots> byOwner = new HashMap<>();

    @GuardedBy("this")
    private final Map<Long, LastAttempt> byIndex = new HashMap<>();

    /** Whether any attempt has been recorded; written under the lock. */
    private volatile boolean isRecording;

    /** The number of lent slots; written under the lock. */
    private volatile int lent;

    /** Creates an instance whose listener methods call {@code onChanged} when they have changed the number of lent slots. */
    RetrySlots(Runnable onChanged) {
        this.onChanged = onChanged;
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
        if (isRecording || outcome instanceof Event.Threw || task.run.retriesResults()) {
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
    public synchronized boolean prolongsBackoff(long index) {
        LastAttempt failed = byIndex.get(index);
        return failed != null
                && failed.slots.lent.contains(failed.sequence)
                && failed.slots.failuresInARow >= OUTAGE_FAILURES
                && !failed.slots.idle.isEmpty();
    }

    @Override
    public void onSucceeded(long index) {
        if (isRecording && lendAfter(index)) {
            onChanged.run();
        }
    }

    @Override
    public void onFinished(long index) {
        if (isRecording && giveUp(index)) {
            onChanged.run();
        }
    }

    private synchronized void record(SentTask task) {
        isRecording = true;
        OwnerSlots slots = byOwner.computeIfAbsent(task.owner, _ -> new OwnerSlots());
        byIndex.put(task.index, new LastAttempt(slots, task.sequence, task.retry.isRetry()));
    }

    private synchronized boolean lendAfter(long index) {
        LastAttempt success = byIndex.remove(index);
        if (success == null) {
            return false;
        }
        OwnerSlots slots = success.slots;
        slots.onSuccess();
        if (!slots.isHealthy() || slots.idle.isEmpty() || slots.idle.first() > success.sequence) {
            return false;
        }
        slots.lent.add(slots.idle.removeFirst());
        lent++;
        return true;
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
        boolean wasLent = attempt.slots.lent.remove(attempt.sequence);
        lent -= wasLent ? 1 : 0;
        return wasLent;
    }
}
