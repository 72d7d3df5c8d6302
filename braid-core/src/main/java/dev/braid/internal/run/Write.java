package dev.braid.internal.run;

import dev.braid.internal.plan.DiscardHandler;
import java.util.Objects;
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

    /** The set that a write without a key is in: that of the pending, the waiting or the delivered writes. */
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
}
