package dev.braid.internal.limit;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.function.Consumer;

/**
 * The copies of a rate limit that parts pass when they resume; see {@link PartTokens}. Guarded by the lock of the original limiter. A
 * thread that needs several locks locks all originals before any copy.
 *
 * <p>Pauses and reported quotas apply only to the original. A part that has paused its rate would otherwise wait out that pause when it
 * reads a fallback.
 */
final class RateCopies {

    /** Counts each attempt after its last read, or at its start if it reads no part. */
    final RateLimiter last;

    private final RateLimiter original;

    /** The copy at index {@code i} counts the attempts that have just read their {@code i + 1}th part. */
    private final List<RateLimiter> byRead = new ArrayList<>();

    private final Map<Class<?>, ReadCount> readCounts = new WeakHashMap<>();

    /** How many parts the attempts of one function have read by the end of their last wait. Thread-safe. */
    static final class ReadCount {

        private int most;
        private int ofLatestSuccess = Integer.MAX_VALUE;

        synchronized void onWaited(int reads) {
            most = Math.max(most, reads);
        }

        synchronized void onSucceeded(int reads) {
            ofLatestSuccess = reads;
        }

        /** Returns whether an attempt has waited after {@code reads} reads, and so has the latest one that succeeded, if any. */
        synchronized boolean exceeds(int reads) {
            return Math.min(most, ofLatestSuccess) > reads;
        }
    }

    /** Earlier attempts need not be counted: while their tokens are outstanding, the original leaves only the rest to later ones. */
    RateCopies(RateLimiter original) {
        this.original = original;
        this.last = newCopy();
    }

    /** Returns the copy for the attempts that have just read their {@code read}th part, counting from 1. */
    RateLimiter afterRead(int read) {
        while (byRead.size() < read) {
            byRead.add(newCopy());
        }
        return byRead.get(read - 1);
    }

    private RateLimiter newCopy() {
        return new RateLimiter(original.algorithm().unusedCopy());
    }

    ReadCount readCountOf(Class<?> function) {
        return readCounts.computeIfAbsent(function, _ -> new ReadCount());
    }

    void forEach(Consumer<RateLimiter> action) {
        action.accept(last);
        byRead.forEach(action);
    }
}
