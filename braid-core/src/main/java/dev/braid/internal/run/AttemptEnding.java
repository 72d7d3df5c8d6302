package dev.braid.internal.run;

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

    boolean mayBeCutShort() {
        return this == INTERRUPTED || this == INTERRUPTED_WITH_EFFECTS;
    }
}
