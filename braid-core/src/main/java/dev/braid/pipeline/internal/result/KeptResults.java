package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.ResultIds;
import dev.braid.internal.run.Writes.WriteClaim;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** The writes of the kept results that have an undo action. Used only by the stage's thread. */
    private final Set<Object> keptWrites = Collections.newSetFromMap(new IdentityHashMap<>(0));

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
            if (claim != null && (value == key || claim.hasKey()) && keptWrites.add(claim.write())) {
                claim.retain();
                forget.add(() -> {
                    keptWrites.remove(claim.write());
                    claim.unretain();
                });
            }
        }
        return forget;
    }

    /**
     * Marks the results in a dropped element as skipped. A duplicate of a kept result is not even released. The kept result itself, if
     * several tasks have returned it, is left alone, so that it is still undone if the run fails before delivering it.
     *
     * @param keptId an ID that the stage is known to have kept, possibly as an untracked element; null if there is none
     */
    public void skip(List<PendingResult> results, @Nullable Object keptId) {
        for (PendingResult result : results) {
            if (result.claim != null && keptWrites.contains(result.claim.write())) {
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
