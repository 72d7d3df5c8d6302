package dev.braid.pipeline.internal.result;

import org.jspecify.annotations.Nullable;

/**
 * A result as a map key. Results with equal keys are one result.
 *
 * @param scope what both results must have in common; null for nothing
 * @param isByValue whether the results are compared with {@code equals}, and not by identity
 */
record ResultKey(Object value, @Nullable Object scope, boolean isByValue) {

    static ResultKey byIdentity(Object value, @Nullable Object scope) {
        return new ResultKey(value, scope, false);
    }

    static ResultKey byValue(Object value, Object scope) {
        return new ResultKey(value, scope, true);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ResultKey that && scope == that.scope && (isByValue ? value.equals(that.value) : value == that.value);
    }

    @Override
    public int hashCode() {
        return isByValue ? value.hashCode() : System.identityHashCode(value);
    }
}
