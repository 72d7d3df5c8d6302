package dev.braid.internal.host;

import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A platform thread that runs CPU-bound work on behalf of one virtual thread, its owner, while the owner waits. The platform thread is
 * started on demand, and may stay parked between calls until the owner dismisses it.
 */
public final class PlatformDelegate {

    /**
     * The maximum number of idle platform threads. Idle threads do not count toward the limit on CPU-bound threads, because stalled runs
     * could then use up that limit and force other runs to compute on virtual threads.
     */
    private static final int MAX_IDLE = 256;

    /** The number of idle platform threads in the JVM; incremented by those threads, and decremented by their owners. */
    private static final AtomicInteger IDLE = new AtomicInteger();

    private final String name;
    private final BooleanSupplier expectsCalls;
    private final Thread owner = Thread.currentThread();

    /** The call in progress, or null; set by the owner, and cleared by the platform thread when the call has finished. */
    private volatile @Nullable Runnable part;

    /** Set by the owner to signal that there will be no more calls. */
    private volatile boolean dismissed;

    // Written by the platform thread before it clears the "part" field, and then read by the owner.
    private @Nullable Throwable thrown;
    private @Nullable Thread idleThread;

    /** Creates a delegate for the calling thread. After each call, {@code expectsCalls} decides whether the platform thread stays alive. */
    public PlatformDelegate(String name, BooleanSupplier expectsCalls) {
        this.name = name;
        this.expectsCalls = expectsCalls;
    }

    /** Lets the platform thread exit, if there is one. Does not block. */
    public void dismiss() {
        dismissed = true;
        LockSupport.unpark(takeIdleThread()); // does nothing if there is no idle thread
    }

    /** Runs {@code next} on the platform thread and waits for completion. Returns false if no thread can be started. */
    boolean call(Runnable next) {
        Thread idle = takeIdleThread();
        thrown = null;
        part = next;
        if (idle != null) {
            LockSupport.unpark(idle);
        } else if (!start()) {
            return false;
        }
        while (part != null) {
            park();
        }
        if (thrown instanceof Error error) {
            throw error;
        }
        if (thrown != null) {
            throw new IllegalStateException(name + ": a platform thread failed", thrown);
        }
        return true;
    }

    private @Nullable Thread takeIdleThread() {
        Thread idle = idleThread;
        if (idle != null) {
            idleThread = null;
            IDLE.decrementAndGet();
        }
        return idle;
    }

    private boolean start() {
        try {
            Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name).start(this::serve);
            return true;
        } catch (OutOfMemoryError e) {
            return false; // the operating system cannot create another thread
        }
    }

    private void serve() {
        while (!dismissed && runPart()) {
            while (part == null && !dismissed) {
                park();
            }
        }
    }

    /** Runs the current call, and returns whether the thread should stay alive for another. */
    private boolean runPart() {
        try {
            Objects.requireNonNull(part).run();
            if (expectsCalls.getAsBoolean() && IDLE.getAndUpdate(idle -> Math.min(idle + 1, MAX_IDLE)) < MAX_IDLE) {
                idleThread = Thread.currentThread();
                return true;
            }
        } catch (Throwable t) {
            thrown = t;
        } finally {
            part = null;
            LockSupport.unpark(owner);
        }
        return false;
    }

    private void park() {
        LockSupport.park(this);
        Thread.interrupted(); // no task is running here, and a leftover interrupt would prevent this thread from parking
    }
}
