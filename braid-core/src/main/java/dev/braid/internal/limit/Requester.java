package dev.braid.internal.limit;

/** Describes an attempt to a limit for which it has to wait. */
@FunctionalInterface
public interface Requester {

    /** Returns a key that is shared by the attempts that are expected to take about as long as this one. */
    Object policy();

    /** Returns whether the policy has not been used before, so that it may have been built for this call alone. */
    default boolean isNewPolicy() {
        return false;
    }

    /** Returns whether the attempt duplicates one that is running, so that its call can succeed without it. Called on its thread. */
    default boolean isHedge() {
        return false;
    }
}
