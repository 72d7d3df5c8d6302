package dev.braid.internal.host;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A platform thread that runs CPU-bound work on behalf of one virtual thread, its owner, while the owner waits. The platform thread is
 * started on demand, and may be kept between calls until the owner dismisses it. Used by one of the two threads at a time.
 */
public final class PlatformDelegate {
    /**
     * The maximum number of platform threads that are kept. Idle threads do not count toward the limit on CPU-bound threads, because
     * stalled runs could then use up that limit and force other runs to compute on virtual threads.
     */
    private static final int MAX_KEPT = 256;

    /** The number of kept platform threads in the JVM; updated by those threads and their owners. */
    private static final AtomicInteger KEPT = new AtomicInteger();

    private final String name;
    private final BooleanSupplier expectsCalls;
    private @Nullable DelegateThread thread;
    private boolean isKept;

    /** Creates a delegate for the calling thread. After each call, {@code expectsCalls} decides whether the platform thread stays alive. */
    public PlatformDelegate(String name, BooleanSupplier expectsCalls) {
        this.name = name;
        this.expectsCalls = expectsCalls;
    }

    /** Returns whether the calling thread, which is the owner or the platform thread, will stay alive until {@link #dismiss()}. */
    public boolean tryKeepCurrentThread() {
        return thread == null || !thread.isCurrentThread() || tryKeep();
    }

    /** Lets the platform thread exit, if there is one. Does not block. */
    public void dismiss() {
        if (thread != null) {
            thread.dismiss();
            thread = null;
        }
        if (isKept) {
            isKept = false;
            KEPT.decrementAndGet();
        }
    }

    /** Runs {@code next} on the platform thread and waits for completion. Returns false if no thread can be started. */
    boolean call(Runnable next) {
        DelegateThread running = thread == null ? start() : thread;
        if (running == null) {
            return false;
        }
        thread = running;
        try {
            running.call(next);
        } finally {
            if (!expectsCalls.getAsBoolean() || !tryKeep()) {
                dismiss();
            }
        }
        return true;
    }

    private @Nullable DelegateThread start() {
        try {
            return new DelegateThread(Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name(name)::unstarted);
        } catch (OutOfMemoryError e) {
            return null; // the operating system cannot create another thread
        }
    }

    private boolean tryKeep() {
        for (int kept = KEPT.get(); !isKept && kept < MAX_KEPT; kept = KEPT.get()) {
            isKept = KEPT.compareAndSet(kept, kept + 1);
        }
        return isKept;
    }
}
