package dev.braid.pipeline.internal.result;

import dev.braid.internal.plan.ResultIds;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The results that one {@code distinct} stage has kept. A duplicate refers to the same resource as the kept result, so discarding the
 * duplicate would undo the kept result too. Duplicates are therefore never discarded, whether the stage drops them or the pipeline stops
 * before they reach the stage.
 *
 * <p>This class remembers only IDs, paths, and objects that are their own keys. The stage keeps keys in memory anyway. Any other object
 * may have been recycled through a pool by the time a task returns it again.
 */
public final class KeptResults {

    /** Strings longer than this are assumed to be documents rather than IDs. */
    private static final int MAX_ID_LENGTH = 256;

    private final ResultTracker tracker;
    private final NestingLevel level;

    /** The results kept by the next downstream {@code distinct} stage, if any. */
    private final @Nullable KeptResults downstream;

    /** Written by the stage's thread, and read by any thread that discards a result. */
    private final Map<Object, PendingResult> kept = new ConcurrentHashMap<>();

    KeptResults(ResultTracker tracker, NestingLevel level, @Nullable KeptResults downstream) {
        this.tracker = tracker;
        this.level = level;
        this.downstream = downstream;
    }

    /**
     * Remembers the results of an element that the stage keeps under {@code key}. Returns the new entries, which can later be passed to
     * {@link #forget}.
     */
    public List<Object> add(List<PendingResult> results, Object key) {
        List<Object> entries = new ArrayList<>(results.size());
        for (PendingResult result : results) {
            Object value = tracker.valueOf(result);
            if (value == key || ResultIds.isComparedByValue(value)) {
                entries.add(entryOf(value));
                kept.put(entries.getLast(), result);
                result.owner.onKept(this);
            }
        }
        return entries;
    }

    public void forget(List<Object> entries) {
        entries.forEach(kept::remove);
    }

    /**
     * Marks the results in a dropped element as skipped. A duplicate of a kept result is not even released. The kept result itself, if
     * several tasks have returned it, is left alone, so that it is still undone if the run fails before delivering it.
     *
     * @param keptId an ID that the stage is known to have kept, possibly as an untracked element; null if there is none
     */
    public void skip(List<PendingResult> results, @Nullable Object keptId) {
        for (PendingResult result : results) {
            Object value = tracker.valueOf(result);
            if (hasDuplicateOf(result, value) || (ResultIds.areSame(keptId, value) && !kept.containsKey(entryOf(value)))) {
                tracker.lend(List.of(result));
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
        if (value instanceof String text && text.length() > MAX_ID_LENGTH) {
            return new Digest(text.length(), text.hashCode());
        }
        return ResultIds.isComparedByValue(value) ? value : ResultKey.byIdentity(value, null);
    }

    /**
     * A compact substitute for a long string, so that the stage does not retain every document. At worst, a collision prevents a result
     * from being discarded.
     */
    private record Digest(int length, int hash) {}
}
