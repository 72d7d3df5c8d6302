package dev.braid.internal.context;

/** A task or scope block that Braid stops with interrupts, and that can temporarily defer those interrupts. */
public interface Shieldable {

    /**
     * Defers Braid's interrupts until {@link #unshield()}. Called only by the thread that runs the task or block.
     *
     * @return false if interrupts are already deferred, in which case {@link #unshield()} must not be called
     */
    boolean shield();

    /** Undoes {@link #shield()}, and delivers any deferred interrupt. */
    void unshield();
}
