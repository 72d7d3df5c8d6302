package dev.braid.channel;

import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.TimedPark;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A thread that waits in one queue, or in several queues during a select. The first thread to claim this waiter determines the outcome of
 * the wait.
 */
class ChannelWaiter {

    // The waiting thread changes the state from AWAKE to PARKED, and then to GAVE_UP if it abandons the wait. A thread on the other side
    // claims the waiter by changing AWAKE or PARKED to the index of a case. A single CAS decides the race between claiming and abandoning.
    // If the claim wins, the element is received exactly once. Otherwise, the element still belongs to the channel or the sender.

    /** The thread has not parked yet, and will check the state before parking. */
    private static final int AWAKE = -1;

    /** The thread is parked or about to park, so the thread that claims it must wake it. */
    private static final int PARKED = -2;

    /** The thread was interrupted, was cancelled or timed out, and can no longer be claimed. */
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

    /** {@link #AWAKE}, {@link #PARKED}, {@link #GAVE_UP}, or the index of the claimed case. Changed only by CAS. */
    private volatile int state = AWAKE;

    ChannelWaiter() {
        if (cancellation != null) {
            // Register before the waiter can be claimed. Registering may allocate memory or park on a lock, and parking would consume the
            // wakeup from a claiming thread.
            cancellation.registerWakeUp();
        }
    }

    /** The result of a claim. */
    enum ClaimResult {

        /** Another thread claimed the waiter first, or the waiter has stopped waiting. */
        FAILED,

        /** The waiter was claimed before it parked, so it does not need to be woken. */
        AWAKE,

        /** The waiter was claimed while parked, so the claiming thread must {@link #wake} it. */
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
     * @return whether this waiter was claimed. If not, the waiter can no longer be claimed, and {@link #throwIfStopped} distinguishes an
     *     interrupt or cancellation from a timeout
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

    /** Throws if the calling thread's context is cancelled, unless that context signals cancellation by interrupting the thread. */
    static void throwIfCancelled() {
        Cancellation cancellation = Cancellation.ofCaller();
        if (cancellation != null) {
            cancellation.throwIfCancelled();
        }
    }
}
