package dev.braid.channel;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.TimedPark;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A thread that waits in one queue, or, for a select, in several. The first thread to claim it decides its outcome. */
class ChannelWaiter {

    // The waiting thread moves AWAKE → PARKED → GAVE_UP. A thread from the other side claims it: AWAKE or PARKED → the index of a case.
    // One CAS decides between a claim and giving up. So a claimed element is received exactly once, and after giving up the element still
    // belongs to the channel or the sender.

    /** The thread has not parked yet, and checks the state before it does. */
    private static final int AWAKE = -1;

    /** The thread is parked, or about to be: a claimer must wake it. */
    private static final int PARKED = -2;

    /** Interrupted, cancelled or timed out: the thread cannot be claimed. */
    private static final int GAVE_UP = -3;

    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(ChannelWaiter.class, "state", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final Thread thread = Thread.currentThread();

    private final @Nullable Cancellation cancellation = Cancellation.ofCaller();

    /** One of the above, or the index of the claimed case. Changed by CAS, as described above. */
    private volatile int state = AWAKE;

    ChannelWaiter() {
        if (cancellation != null) {
            // Registering may take memory, or park for a lock, which would consume the wakeup of a claimer. So it is done before the
            // waiter can be claimed.
            cancellation.registerWakeUp();
        }
    }

    /** The result of a claim. */
    enum ClaimResult {

        /** Another thread was first, or the waiter has given up. */
        FAILED,

        /** Claimed before it parked: the waiter notices it by itself. */
        AWAKE,

        /** Claimed while parked: the claimer must {@link #wake} it. */
        PARKED
    }

    /** Claims this waiter for one of its cases. */
    ClaimResult claim(int index) {
        while (true) {
            int current = state;
            if (current != AWAKE && current != PARKED) {
                return ClaimResult.FAILED;
            }
            if (STATE.compareAndSet(this, current, index)) {
                return current == PARKED ? ClaimResult.PARKED : ClaimResult.AWAKE;
            }
        }
    }

    /** Returns the index of the claimed case; negative if there is none. */
    int claimedCase() {
        return state;
    }

    void wake() {
        LockSupport.unpark(thread);
    }

    /**
     * Parks the calling thread until it is claimed, interrupted or cancelled, or the timeout elapses.
     *
     * @param nanos the maximum time to wait; {@link Exchange#FOREVER} for no timeout
     * @param start the {@linkplain Exchange#startTime start} of the wait
     * @return whether it was claimed; if not, it never will be, and {@link #throwIfStopped} distinguishes an interrupt or cancellation from
     *     a timeout
     */
    boolean await(Object blocker, long nanos, long start) {
        if (!STATE.compareAndSet(this, AWAKE, PARKED)) {
            return true;
        }
        while (state < 0) {
            long remaining = nanos == Exchange.FOREVER ? Long.MAX_VALUE : nanos - (System.nanoTime() - start);
            if (remaining <= 0 || Interrupts.isInterrupted() || (cancellation != null && cancellation.isCancelled())) {
                return !STATE.compareAndSet(this, PARKED, GAVE_UP);
            }
            if (nanos == Exchange.FOREVER) {
                LockSupport.park(blocker);
            } else {
                TimedPark.park(blocker, remaining);
            }
        }
        return true;
    }

    /** Throws if the calling thread is interrupted or its context is cancelled. */
    static void throwIfStopped() throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        throwIfCancelled();
    }

    /** Throws if the context of the calling thread is cancelled and no interrupt reports that. */
    static void throwIfCancelled() {
        Cancellation cancellation = Cancellation.ofCaller();
        if (cancellation != null) {
            cancellation.throwIfCancelled();
        }
    }
}
