package dev.braid.internal.run;

import dev.braid.internal.plan.DiscardHandler;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What an undo action would undo, and the state that all its results share. Two instances are equal if they are one write: they have the
 * same action, and equal keys or else the same result. Only {@link Writes} changes the state, under its lock.
 */
final class Write {

    private final Object action;

    /** Null if the result has no key, so that only its identity is certain. */
    private final @Nullable Object key;

    /** Cached, because user code may modify the key. */
    private final int hash;

    /** What {@link #undo} needs. Null once a write with a key stays, so that a remembered delivery does not retain its result. */
    @Nullable Undo undo;

    /** The cached result of {@link #hashOfContent()}. */
    private @Nullable Integer contentHash;

    /** The number of results that are neither delivered nor dropped. */
    int pending;

    /** How many of the pending results the call delivers if it succeeds. */
    int promised;

    /** The number of remembered deliveries. */
    int deliveries;

    /** The number of {@code distinct} stages that remember this write. */
    int retainers;

    /** Whether a result has been dropped, so that the write must be undone unless it stays. */
    boolean isDropped;

    /** Whether a result has been delivered or skipped on purpose, or the undo has been refused. */
    boolean stays;

    boolean isUndone;

    /** The set that a write without a key is in, if it is pending, waiting or delivered. */
    @Nullable UnkeyedWrites set;

    record Undo(Object result, DiscardHandler handler) {}

    Write(Object result, DiscardHandler handler, Object action, @Nullable Object key) {
        this.undo = new Undo(result, handler);
        this.action = action;
        this.key = key;
        this.hash = key == null ? System.identityHashCode(result) : hashOf(key);
    }

    boolean hasKey() {
        return key != null;
    }

    /** Moves a write without a key to another set, or to none. */
    void moveTo(@Nullable UnkeyedWrites other) {
        if (key == null && set != other) {
            if (set != null) {
                set.remove(this);
            }
            set = other;
            if (other != null) {
                other.add(this);
            }
        }
    }

    Object result() {
        return Objects.requireNonNull(undo).result;
    }

    void undo() {
        Objects.requireNonNull(undo).handler.discard(result());
    }

    /** Returns whether two writes without keys may be one write, because their results are equal. */
    boolean mayBe(Write other) {
        return key == null && other.key == null && action == other.action && hashOfContent() == other.hashOfContent()
                && areEqual(result(), other.result());
    }

    /** Returns the hash code of the result of a write without a key. */
    int hashOfContent() {
        if (contentHash == null) {
            contentHash = hashOf(result());
        }
        return contentHash;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        if (!(other instanceof Write that) || hash != that.hash || action != that.action) {
            return false;
        }
        if (key != null && that.key != null) {
            return areEqual(key, that.key);
        }
        return key == null && that.key == null && result() == that.result();
    }

    @Override
    public int hashCode() {
        return hash;
    }

    // A comparison that throws means unequal. Entities that refer to each other overflow the stack, and a detached one may throw anything.

    private static int hashOf(Object value) {
        try {
            return value.hashCode();
        } catch (Throwable _) {
            return System.identityHashCode(value);
        }
    }

    private static boolean areEqual(Object one, Object other) {
        try {
            return Objects.equals(one, other);
        } catch (Throwable _) {
            return false;
        }
    }

    /**
     * A set of writes without keys, which can be searched for equal results. Not thread-safe.
     *
     * <p>Results are hashed only when the set is searched, and compared only with the result that is looked for. A call that undoes
     * nothing thus never calls {@code hashCode}, which may load an entity or resolve a host name. A hash map of the results would also take
     * quadratic time to fill with JPA entities, whose hash code is often a constant.
     */
    static final class UnkeyedWrites {

        private final Set<Write> unhashed = new LinkedHashSet<>();
        private final Map<Integer, Set<Write>> byHash = new HashMap<>();

        boolean isEmpty() {
            return unhashed.isEmpty() && byHash.isEmpty();
        }

        void add(Write write) {
            unhashed.add(write);
        }

        void remove(Write write) {
            if (!unhashed.remove(write)) {
                byHash.computeIfPresent(write.hashOfContent(), (_, bucket) -> bucket.remove(write) && bucket.isEmpty() ? null : bucket);
            }
        }

        void clear() {
            unhashed.clear();
            byHash.clear();
        }

        boolean hasEqual(Write write) {
            return !isEmpty() && !write.hasKey() && equalTo(write).findAny().isPresent();
        }

        List<Write> allEqual(Write write) {
            return isEmpty() || write.hasKey() ? List.of() : equalTo(write).toList();
        }

        private Stream<Write> equalTo(Write write) {
            unhashed.forEach(each -> byHash.computeIfAbsent(each.hashOfContent(), _ -> new LinkedHashSet<>()).add(each));
            unhashed.clear();
            return byHash.getOrDefault(write.hashOfContent(), Set.of()).stream().filter(write::mayBe);
        }
    }
}
