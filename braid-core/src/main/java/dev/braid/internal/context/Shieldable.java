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

    /** Called when the code has entered a shield. Only its own outermost shield counts, not one in which Braid runs cleanup code. */
    void onShieldEntered();

    /** Called when that shield has ended, normally or not. */
    void onShieldLeft();
}
