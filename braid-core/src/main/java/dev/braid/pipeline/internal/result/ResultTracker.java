package dev.braid.pipeline.internal.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.internal.run.Writes;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending results of one pipeline run. Thread-safe. Handlers are called without holding the lock.
 *
 * <p>A result has one <em>reference</em> for each element that carries it: {@code broadcast} and {@code sliding} add references, and a
 * batch takes over its elements' references. Each function that is given a result is a <em>borrower</em> until the function passes the
 * result on. A function that keeps or transforms the result stays a borrower forever, and so does a sink. When the last reference is
 * released, the result is discarded unless it has a borrower. Results that still have references when the run finishes are treated in the
 * same way. So a stage that fails to release an element only delays the discard, and nothing that user code holds is ever discarded.
 *
 * <p>If several tasks return the same object, that object is one result with several references. However, if a task returns an object that
 * currently has a borrower, the object counts as a new result, because the borrower may have put the object back in a pool. If the borrower
 * then passes the object on, the two results are merged.
 */
public final class ResultTracker {

    /** The pending results, in the order in which their tasks returned them. */
    @GuardedBy("this")
    private final IntrusiveList<PendingResult> pending = new IntrusiveList<>();

    /** The latest pending result for each object. */
    @GuardedBy("this")
    private final Map<ResultKey, PendingResult> latest = new HashMap<>();

    /** Whether the run has finished. The reader of a stream may still be taking an element, if another thread has closed the stream. */
    @GuardedBy("this")
    private boolean finished;

    /** The writes of the stages that have produced a result. */
    private final Map<StagePlace.StageRank, StageWrites> writes = new ConcurrentHashMap<>();

    StageWrites writesOf(StagePlace.StageRank rank) {
        return writes.computeIfAbsent(rank, _ -> new StageWrites());
    }

    /** Returns the pending result for an object that a task has returned, with one new reference. */
    synchronized PendingResult track(Object value, ResultOwner owner, @Nullable WriteClaim claim) {
        ResultKey key = owner.keyOf(value, claim);
        PendingResult known = latest.get(key);
        if (known != null && (known.borrowers == 0 || key.isByValue())) {
            known.references++;
            withdraw(claim);
            return known;
        }
        var result = new PendingResult(this, key, owner, claim);
        latest.put(key, result);
        pending.add(result);
        return result;
    }

    private static void withdraw(@Nullable WriteClaim ofMerged) {
        if (ofMerged != null) {
            ofMerged.withdraw();
        }
    }

    /** Returns the user's object for a result. The caller must hold a reference to the result. */
    synchronized Object valueOf(PendingResult result) {
        return Objects.requireNonNull(result.current().key).value();
    }

    synchronized boolean areSame(PendingResult one, PendingResult other) {
        return one.current() == other.current();
    }

    /** Adds a reference to each result. */
    public synchronized void share(List<PendingResult> results) {
        for (PendingResult result : results) {
            result.current().references++;
        }
    }

    /** Adds a borrower to each result. Returns false, and adds none, if the results have been discarded because the run has finished. */
    public synchronized boolean lend(List<PendingResult> results) {
        for (int i = 0; i < results.size() && !finished; i++) {
            results.get(i).current().borrowers++;
        }
        return !finished;
    }

    /** Removes a borrower from each result. Called when the borrowing function has passed the results on. */
    public synchronized void takeBack(List<PendingResult> results) {
        for (PendingResult each : results) {
            PendingResult result = each.current();
            PendingResult later = --result.borrowers == 0 ? latest.put(Objects.requireNonNull(result.key), result) : null;
            if (later != null && later != result) {
                merge(later, result);
            }
        }
    }

    @GuardedBy("this")
    private void merge(PendingResult later, PendingResult result) {
        result.references += later.references;
        result.borrowers += later.borrowers;
        result.returned |= later.returned;
        result.counted |= later.counted;
        result.skipped |= later.skipped;
        result.isDuplicate |= later.isDuplicate;
        result.isReleaseRequested |= later.isReleaseRequested;
        withdraw(later.claim);
        later.mergedInto = result;
        later.key = null;
        pending.remove(later);
    }

    /** Records that the caller will receive these results if the sink returns normally. Their references are kept until then. */
    public synchronized void markReturned(List<PendingResult> results) {
        for (PendingResult result : results) {
            result.current().returned = true;
        }
    }

    /** Records that {@code count()} has counted these results. They are released if a stage that returned them asks for it. */
    public synchronized void markCounted(List<PendingResult> results) {
        for (PendingResult each : results) {
            PendingResult result = each.current();
            if (!result.isReleaseRequested && !result.owner.requestsRelease(valueOf(result))) {
                result.borrowers++;
            }
            result.counted = true;
        }
    }

    /** Records that a stage with the release actions {@code requested} has passed these results on. */
    synchronized void requestRelease(List<PendingResult> results, DiscardHandler requested) {
        for (PendingResult result : results) {
            result.current().isReleaseRequested |= requested.handles(valueOf(result));
        }
    }

    /** Records that {@code distinct} has skipped this result, and kept the same resource. It is then neither released nor undone. */
    synchronized void markDuplicate(PendingResult result) {
        result.current().isDuplicate = true;
    }

    /** Records that a stage has skipped these results on purpose. They may then be released, but are never undone. */
    public synchronized void markSkipped(List<PendingResult> results) {
        for (PendingResult result : results) {
            result.current().skipped = true;
        }
    }

    /** Removes a reference from each result. Discards any result that has not been received and can no longer be received. */
    public void release(List<PendingResult> results) {
        for (int i = 0; i < results.size(); i++) {
            PendingResult result;
            Object value;
            synchronized (this) {
                result = results.get(i).current();
                value = --result.references == 0 ? remove(result) : null;
            }
            settle(result, value);
        }
    }

    /** Throws if the sink must fail instead of returning its result. Called when all stages are closed. */
    public void checkWrites() {
        if (writes.isEmpty()) {
            return;
        }
        for (PendingResult result : withClaims()) {
            if (result.returned || result.isDelivered()) {
                Objects.requireNonNull(result.claim).promise();
            } else if (result.skipped || result.isDuplicate) {
                Objects.requireNonNull(result.claim).skip();
            }
        }
        for (StageWrites each : writes.values()) {
            each.writes.checkPromised();
            each.writes.throwIfRefused();
        }
    }

    private synchronized List<PendingResult> withClaims() {
        List<PendingResult> found = new ArrayList<>();
        for (PendingResult result = pending.first(); result != null; result = pending.next(result)) {
            if (result.claim != null) {
                found.add(result);
            }
        }
        return found;
    }

    /** Called when the sink is about to return its result. */
    public synchronized void deliverReturned() {
        for (PendingResult result = pending.first(); result != null; result = pending.next(result)) {
            result.borrowers += result.returned ? 1 : 0;
        }
    }

    /**
     * Discards all results that nobody has received. Called when no task is running; later calls do nothing.
     *
     * @return the {@linkplain Writes#refusal refusal} with which the run must fail, or null
     */
    public @Nullable IllegalStateException discardRest() {
        synchronized (this) {
            finished = true;
        }
        if (writes.isEmpty()) {
            return null; // no result has had a handler
        }
        settleAll(PendingResult::isDelivered); // first, so that the others are compared with them
        writes.values().forEach(each -> each.writes.stopDelivering());
        settleAll(_ -> true);
        IllegalStateException refusal = null;
        for (StageWrites each : writes.values()) {
            each.writes.dropRest();
            refusal = refusal == null ? each.writes.refusal() : refusal;
        }
        return refusal;
    }

    /** Does not allocate, because the results may have filled the heap. */
    private void settleAll(Predicate<PendingResult> isDue) {
        PendingResult previous = null;
        while (true) {
            PendingResult result;
            Object value;
            synchronized (this) {
                result = pending.next(previous == null || previous.key == null ? null : previous);
                if (result == null) {
                    return;
                }
                value = isDue.test(result) ? remove(result) : null;
            }
            previous = value == null ? result : previous;
            settle(result, value);
        }
    }

    /** Stops tracking a result, and returns the user's object. Returns null if the result has been removed before. */
    @GuardedBy("this")
    private @Nullable Object remove(PendingResult result) {
        ResultKey key = result.key;
        if (key == null) {
            return null;
        }
        result.key = null;
        pending.remove(result);
        latest.remove(key, result);
        return key.value();
    }

    private static void settle(PendingResult result, @Nullable Object ifRemoved) {
        if (ifRemoved != null) {
            result.owner.settle(result, ifRemoved);
        }
    }
}
