package dev.braid.pipeline.internal.result;

import org.jspecify.annotations.Nullable;

/**
 * A map key that identifies a result. Results with equal keys are treated as the same result.
 *
 * @param scope the key's namespace, which may be null; keys in different namespaces are never equal
 * @param isByValue whether results are compared with {@code equals} rather than by identity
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
