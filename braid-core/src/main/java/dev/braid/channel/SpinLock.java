package dev.braid.channel;

import dev.braid.internal.host.CacheLinePadding;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A lock for critical sections of a few instructions.
 *
 * <p>The holder never waits for anything except other spin locks, so it is almost always running, and a short spin almost always gets
 * the lock. Threads yield and then park if the holder has lost its CPU, or is itself waiting for the next lock.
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

    /** 1 while held. Set by CAS and cleared by the holder. */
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
