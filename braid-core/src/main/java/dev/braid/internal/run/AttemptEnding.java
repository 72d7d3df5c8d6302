package dev.braid.internal.run;

import dev.braid.internal.plan.LateResultRule;

/** How a cancellation has affected an attempt by the time its function returns. */
public enum AttemptEnding {

    /** The attempt was not cancelled, is not interruptible, or has dealt with the cancellation. */
    SETTLED,

    /** The cancellation arrived inside a shield, which then finished its work. */
    CANCELLED_IN_SHIELD,

    /** The interrupt is pending or on its way, so the attempt may have been cut short. */
    INTERRUPTED,

    /** Like {@link #INTERRUPTED}, but the attempt has run a shield or committed a write, which a retry would repeat. */
    INTERRUPTED_WITH_EFFECTS;

    /** Returns whether {@code rule} rejects a late result with this ending. */
    public boolean isRejectedBy(LateResultRule rule) {
        boolean mayBeCutShort = this == INTERRUPTED || this == INTERRUPTED_WITH_EFFECTS;
        return rule == LateResultRule.DISCARD_ALL || (rule == LateResultRule.DISCARD_INTERRUPTED && mayBeCutShort);
    }

    /**
     * Returns whether an attempt that has returned after its timeout must be the last, because a retry would repeat finished work. Under
     * {@code DISCARD_ALL}, a shield that merely cleans up must not prevent the retry that the user has asked for.
     */
    public boolean forbidsRetry(LateResultRule rule) {
        return (this == CANCELLED_IN_SHIELD && rule != LateResultRule.KEEP)
                || (this == INTERRUPTED_WITH_EFFECTS && rule == LateResultRule.DISCARD_INTERRUPTED);
    }
}
