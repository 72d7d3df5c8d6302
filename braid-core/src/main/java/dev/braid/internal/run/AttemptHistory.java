package dev.braid.internal.run;

/** The events in one attempt that determine its {@link AttemptEnding}. Used only by the attempt's thread. */
public final class AttemptHistory {

    final long epoch;

    private boolean hasEffects;
    private boolean isShieldInTime;
    private boolean wasCancelledInShield;
    private boolean wasCancelledInCommit;
    private boolean hasCancelledItself;
    private boolean isSettled;

    AttemptHistory(long epoch) {
        this.epoch = epoch;
    }

    void onShieldEntered(boolean isCancelled) {
        hasEffects = true;
        isShieldInTime = !isCancelled; // a later shield may store or clean up after work that was cut short
    }

    /** Returns whether the cancellation has arrived inside this shield. */
    boolean onShieldLeft(boolean isCancelled) {
        boolean hasArrived = isShieldInTime && isCancelled;
        wasCancelledInShield |= hasArrived;
        return hasArrived;
    }

    /** Records that the attempt has committed a write to a database. */
    public void onCommitted() {
        hasEffects = true;
    }

    /** Records that the attempt's work is complete although it has been cancelled, so that a pending interrupt means nothing. */
    public void onSettled() {
        isSettled = true;
    }

    /** Records that the cancellation has arrived during a commit or its callbacks, which then count as a shield. */
    public void onCancelledInCommit() {
        wasCancelledInCommit = true;
    }

    void onCancelledItself() {
        hasCancelledItself = true;
        isSettled = true;
    }

    /** Returns whether the attempt has run a shield or committed a write, which a retry would repeat. */
    public boolean hasEffects() {
        return hasEffects;
    }

    /** Returns whether the cancellation may have arrived in the middle of the attempt's work, rather than at a point that it chose. */
    boolean mayBeCutShort() {
        return !wasCancelledInShield && !hasCancelledItself;
    }

    AttemptEnding ending(boolean hasPendingInterrupt) {
        if (wasCancelledInShield || wasCancelledInCommit) {
            return AttemptEnding.CANCELLED_IN_SHIELD;
        }
        if (isSettled || !hasPendingInterrupt) {
            return AttemptEnding.SETTLED;
        }
        return hasEffects ? AttemptEnding.INTERRUPTED_WITH_EFFECTS : AttemptEnding.INTERRUPTED;
    }
}
