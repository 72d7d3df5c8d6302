package dev.braid.internal.host;

import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A thread that runs code for other threads, one call at a time, while the calling thread waits. It stays parked between calls. */
public final class DelegateThread implements Host.IdleWait {
    private final Thread thread;

    /** The call in progress, or null; set by the calling thread, and cleared by the delegate when the call has finished. */
    private volatile @Nullable Runnable part;

    /** Whether there will be no more calls; written by the dismissing thread. */
    private volatile boolean dismissed;

    /** Written before {@link #part} is set. */
    private @Nullable Thread caller;

    /** Written before {@link #part} is cleared. */
    private @Nullable Throwable thrown;

    /** Makes the calling thread a delegate. That thread must call {@link #serve()} next. */
    public DelegateThread() {
        thread = Thread.currentThread();
    }

    /** Starts a delegate on a new thread. */
    public DelegateThread(ThreadFactory threads) {
        thread = threads.newThread(this::serve);
        thread.start();
    }

    /** Runs {@code next} on the delegate and waits for it to finish, even if interrupted. */
    public void call(Runnable next) {
        caller = Thread.currentThread();
        part = next;
        LockSupport.unpark(thread);
        while (part != null) {
            park(next);
        }
        Throwable failure = thrown;
        thrown = null;
        if (failure instanceof Error error) {
            throw error;
        }
        if (failure != null) {
            throw new IllegalStateException(thread.getName() + ": a delegate thread failed", failure);
        }
    }

    /** Lets the thread exit. No call may be in progress. Does not block. */
    public void dismiss() {
        dismissed = true;
        LockSupport.unpark(thread);
    }

    boolean isCurrentThread() {
        return thread == Thread.currentThread();
    }

    /** Runs calls until this delegate is dismissed. */
    public void serve() {
        while (!dismissed) {
            if (part == null) {
                park(this);
            } else {
                runPart();
            }
        }
    }

    private void runPart() {
        Thread waiting = caller;
        try {
            Objects.requireNonNull(part).run();
        } catch (Throwable t) {
            thrown = t;
        } finally {
            caller = null;
            part = null;
            LockSupport.unpark(waiting);
        }
    }

    private static void park(Object blocker) {
        LockSupport.park(blocker);
        Thread.interrupted(); // no task is running here, and a leftover interrupt would prevent this thread from parking
    }
}
