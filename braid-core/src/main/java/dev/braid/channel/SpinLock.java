package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A lock for critical sections of a few instructions.
 *
 * <p>The holder never waits for anything except other spin locks, so it is almost always running. A short spin is therefore almost always
 * enough to acquire the lock. If the holder has been descheduled or is waiting for another lock, contending threads yield and then park.
 */
class SpinLock extends CacheLinePadding {

    private static final VarHandle HELD;

    static {
        try {
            HELD = MethodHandles.lookup().findVarHandle(SpinLock.class, "held", int.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private static final int YIELDS = 10;

    /** 1 while the lock is held. Set by CAS and cleared by the holder. */
    private volatile int held;

    final void lock() {
        if (!HELD.compareAndSet(this, 0, 1)) {
            contend();
        }
    }

    final void unlock() {
        HELD.setRelease(this, 0);
    }

    private void contend() {
        int yields = 0;
        for (long spin = 0; held != 0 || !HELD.compareAndSet(this, 0, 1); ) {
            if (spin != Spinner.EXPIRED) {
                spin = Spinner.spin(spin, Spinner.PARK_NANOS);
            } else if (yields++ < YIELDS) {
                Thread.yield();
            } else {
                spin = Spinner.backOff(spin);
            }
        }
    }
}
