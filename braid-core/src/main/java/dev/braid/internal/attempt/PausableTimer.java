package dev.braid.internal.attempt;

/** A timer of an attempt that stands still while the attempt waits for another part. */
public interface PausableTimer {

    void pause();

    /** Called once for each {@link #pause}. */
    void resume();
}
