package dev.braid.pipeline.internal.result;

import org.jspecify.annotations.Nullable;

/**
 * A result as a map key, compared by identity.
 *
 * @param producer the stage that has produced an ID, since two stages may return the same number for different rows; null for any other
 *     object, which is the same result whichever stage returns it
 */
record ResultKey(Object value, @Nullable Object producer) {

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResultKey that && value == that.value && producer == that.producer;
    }

    @Override
    public int hashCode() {
        return System.identityHashCode(value);
    }
}
