package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * The cancellation of the calling code, for packages that know nothing of contexts. Their waits check it where a cancellation does not
 * interrupt the thread.
 */
public interface Cancellation {

    /** The value of {@link #CALLER}. */
    interface Caller {

        /** Returns null if nothing can cancel the calling code, or if a cancellation interrupts its thread. */
        @Nullable Cancellation cancellation();

        /** Returns the host on which the calling code runs. */
        default Host host() {
            return SystemHost.INSTANCE;
        }

        /**
         * If the calling code is in a shield, clears the interrupt of its thread, for the shield to set again when it ends, and returns
         * true.
         */
        default boolean takeInterrupt() {
            return false;
        }
    }

    /** Bound in each thread that runs in a context. */
    ScopedValue<Caller> CALLER = ScopedValue.newInstance();

    /** Returns the cancellation of the calling code; null if its waits need not check it. */
    static @Nullable Cancellation ofCaller() {
        return CALLER.isBound() ? CALLER.get().cancellation() : null;
    }

    /** Has the calling thread unparked when this is cancelled, unless that happens anyway. Called before a wait. Idempotent. */
    default void registerWakeUp() {}

    /** Returns whether the calling code must stop waiting. */
    boolean isCancelled();

    /** Throws an exception with the cause if this is cancelled. */
    void throwIfCancelled();
}
