package dev.braid.internal.host;

import org.jspecify.annotations.Nullable;

/**
 * The cancellation state of the calling code, for packages that do not depend on contexts. Blocking operations in those packages check this
 * state when cancellation does not interrupt the thread.
 */
public interface Cancellation {

    /** The value of {@link #CALLER}. */
    interface Caller {

        /**
         * Returns the cancellation state that blocking operations must check. Returns null if the calling code cannot be cancelled, or if
         * cancellation interrupts the calling thread.
         */
        @Nullable Cancellation cancellation();

        /** Returns the host on which the calling code runs. */
        default Host host() {
            return SystemHost.INSTANCE;
        }

        /**
         * If the calling code is in a shield, clears the thread's interrupt status and returns true. The shield restores the status on
         * exit.
         */
        default boolean takeInterrupt() {
            return false;
        }
    }

    /** Bound in each thread that runs in a context. */
    ScopedValue<Caller> CALLER = ScopedValue.newInstance();

    /** Returns the calling code's cancellation state, or null if blocking operations need not check it. */
    static @Nullable Cancellation ofCaller() {
        return CALLER.isBound() ? CALLER.get().cancellation() : null;
    }

    /**
     * Arranges for the calling thread to be unparked on cancellation, unless cancellation would already wake the thread. Called before
     * blocking. Idempotent.
     */
    default void registerWakeUp() {}

    /** Returns whether the calling code must stop waiting. */
    boolean isCancelled();

    /** If the calling code is cancelled, throws an exception that reports the cause. */
    void throwIfCancelled();
}
