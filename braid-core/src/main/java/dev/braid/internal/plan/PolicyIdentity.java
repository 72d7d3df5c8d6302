package dev.braid.internal.plan;

/** Identifies one policy object, so that an overloaded limit can estimate the durations of each policy separately. */
public final class PolicyIdentity {

    /** Written by any caller without synchronization. A stale value only makes one more call count under the name. */
    private boolean used;

    /**
     * Returns the key for the durations of a call that starts now. A policy that is built for a single call never has a history of its own,
     * so the first call of every policy counts under the policy's name.
     */
    public Object keyForCall(String name) {
        if (used) {
            return this;
        }
        used = true;
        return name;
    }
}
