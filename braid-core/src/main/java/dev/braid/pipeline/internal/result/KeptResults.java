package dev.braid.pipeline.internal.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The results that one {@code distinct} stage has kept. A duplicate refers to the same resource as the kept result, so discarding the
 * duplicate would undo the kept result too. Duplicates are therefore never discarded, whether the stage drops them or the pipeline stops
 * before they reach the stage.
 *
 * <p>This class remembers only IDs, write keys, and objects that are their own keys. The stage keeps keys in memory anyway. Any other
 * object may have been recycled through a pool by the time a task returns it again.
 */
public final class KeptResults {

    private final ResultTracker tracker;
    private final NestingLevel level;

    /** The results kept by the next downstream {@code distinct} stage, if any. */
    private final @Nullable KeptResults downstream;

    /** The kept results that have a release action. Written by the stage's thread, and read by any thread that discards a result. */
    private final Map<Object, PendingResult> kept = new ConcurrentHashMap<>();

    /** The kept results that have an undo action, by their writes, which the whole run remembers until they are removed from here. */
    @GuardedBy("this")
    private final IdentityHashMap<Object, PendingResult> keptWrites = new IdentityHashMap<>(0);

    /** Written by the thread that closes the stage. */
    private volatile boolean isClosed;

    KeptResults(ResultTracker tracker, NestingLevel level, @Nullable KeptResults downstream) {
        this.tracker = tracker;
        this.level = level;
        this.downstream = downstream;
    }

    /** Remembers the results of an element that the stage keeps under {@code key}. Returns the actions that forget them again. */
    public List<Runnable> add(List<PendingResult> results, Object key) {
        List<Runnable> forget = new ArrayList<>(results.size());
        for (PendingResult result : results) {
            Object value = tracker.valueOf(result);
            if ((value == key || ResultIds.isComparedByValue(value)) && result.owner.releases(value)) {
                Object entry = entryOf(value);
                kept.put(entry, result);
                forget.add(() -> kept.remove(entry));
                result.owner.onKept(this);
            }
            WriteClaim claim = result.claim;
            if (claim != null && (value == key || claim.hasKey()) && retain(claim, result)) {
                forget.add(() -> forgetWrite(claim));
                result.owner.onKept(this);
            }
        }
        return forget;
    }

    private synchronized boolean retain(WriteClaim claim, PendingResult result) {
        boolean isNew = keptWrites.putIfAbsent(claim.write(), result) == null;
        if (isNew) {
            claim.retain();
        }
        return isNew;
    }

    private synchronized boolean hasKept(WriteClaim claim) {
        return keptWrites.containsKey(claim.write());
    }

    private synchronized void forgetWrite(WriteClaim claim) {
        if (keptWrites.remove(claim.write()) != null) {
            claim.unretain();
        }
    }

    /** Called when the stage and its input have been closed. A producer outside its group or branch may still return duplicates. */
    public void close() {
        isClosed = true;
        forgetUnneededWrites();
    }

    /** Forgets all writes if the group has been evicted, and the closed producers' writes if this stage is closed too. */
    void forgetUnneededWrites() {
        boolean isEvicted = isEvicted();
        if (isEvicted || isClosed) {
            synchronized (this) {
                for (Iterator<PendingResult> all = keptWrites.values().iterator(); all.hasNext(); ) {
                    PendingResult result = all.next();
                    if (isEvicted || result.owner.isClosed()) {
                        all.remove();
                        Objects.requireNonNull(result.claim).unretain();
                    }
                }
            }
        }
    }

    /**
     * Marks the results in a dropped element as skipped. A duplicate of a kept result is not even released. The kept result itself, if
     * several tasks have returned it, is left alone, so that it is still undone if the run fails before delivering it.
     *
     * @param keptId an ID that the stage is known to have kept, possibly as an untracked element; null if there is none
     */
    public void skip(List<PendingResult> results, @Nullable Object keptId) {
        for (PendingResult result : results) {
            if (result.claim != null && hasKept(result.claim)) {
                continue; // the write shares the fate of the kept result
            }
            Object value = tracker.valueOf(result);
            if (hasDuplicateOf(result, value) || (ResultIds.areSame(keptId, value) && !kept.containsKey(entryOf(value)))) {
                tracker.markDuplicate(result);
            } else if (!kept.containsKey(entryOf(value))) {
                tracker.markSkipped(List.of(result));
            }
        }
    }

    /** Returns whether the stage has kept a result other than {@code result} that has the same {@code value}. */
    boolean hasDuplicateOf(PendingResult result, Object value) {
        PendingResult first = kept.get(entryOf(value));
        return first != null && !tracker.areSame(first, result);
    }

    @Nullable KeptResults downstream() {
        return downstream;
    }

    boolean isEvicted() {
        return level.isEvicted();
    }

    private static Object entryOf(Object value) {
        return ResultIds.isComparedByValue(value) ? value : ResultKey.byIdentity(value, null);
    }
}
