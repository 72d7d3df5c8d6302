package dev.braid.internal.plan;

import org.jspecify.annotations.Nullable;

/**
 * Identifies one policy object, so that an overloaded limit can estimate the durations of each policy separately. Callers write its fields
 * without synchronization: a stale value only makes one more call count as a first call.
 */
public final class PolicyIdentity {

    /** The policy from which this one was derived; null if there is none, or after the first call. */
    private @Nullable PolicyIdentity origin;

    private boolean used;

    PolicyIdentity(@Nullable PolicyIdentity origin) {
        this.origin = origin;
    }

    /**
     * Returns the key for the durations of a call that starts now. A policy that is built for a single call never has a history of its own.
     * So the first call of every policy counts under its name or, if it has none, as a call of the policy from which it was derived.
     */
    public Object keyForCall(String name) {
        PolicyIdentity policy = this;
        while (policy != null && !policy.used) {
            PolicyIdentity next = name.isEmpty() ? policy.origin : null;
            policy.used = true;
            policy.origin = null;
            policy = next;
        }
        return policy == null ? name : policy;
    }
}
