package dev.braid.internal.plan;

import org.jspecify.annotations.Nullable;

/**
 * Identifies a policy instance, so that load shedding can estimate call durations separately for each policy. Callers write the fields
 * without synchronization. At worst, a stale value causes an additional call to be treated as the policy's first call.
 */
public final class PolicyIdentity {

    /** The policy from which this policy was derived, or null if there is none. Cleared by the first call. */
    private @Nullable PolicyIdentity origin;

    private boolean used;

    PolicyIdentity(@Nullable PolicyIdentity origin) {
        this.origin = origin;
    }

    /**
     * Returns the key under which to record the durations of a call that starts now. A policy that is built for a single call would never
     * accumulate a history. A policy's first call is therefore recorded under the policy's name. If the policy is unnamed, the call is
     * attributed to the policy from which this policy was derived.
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
