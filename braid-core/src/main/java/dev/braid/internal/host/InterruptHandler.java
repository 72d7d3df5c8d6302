package dev.braid.internal.host;

/** Intercepts Braid's interrupts while a thread is in a call that is better cancelled by other means, such as a JDBC statement. */
public interface InterruptHandler {

    /**
     * Called instead of {@link Thread#interrupt()}, possibly on a timer thread. Must not block, throw, or run user code.
     *
     * @return true if the handler will deliver the interrupt itself, within a bounded time; false if the caller must deliver it now
     */
    boolean deferInterrupt();

    /** Uninstalls this handler and delivers any deferred interrupt. Called by the thread that installed the handler. */
    void leave();
}
