package dev.braid.internal.host;

/** A scheduled action that can be cancelled. */
@FunctionalInterface
public interface Timer {

    /** Cancels the action unless it has started. Idempotent and non-blocking. */
    void cancel();
}
