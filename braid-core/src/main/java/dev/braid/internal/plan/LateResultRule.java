package dev.braid.internal.plan;

/** Determines what happens to a result that an attempt returns after its timeout or cancellation. */
public enum LateResultRule {

    /** The default: discards the result unless the attempt has dealt with the cancellation. */
    DISCARD_INTERRUPTED,

    /** See {@link dev.braid.FanOut#discardingLateResults()}. */
    DISCARD_ALL,

    /** See {@link dev.braid.FanOut#keepingLateResults()}. */
    KEEP
}
