package dev.braid.verification.support;

import dev.braid.internal.crew.UnstartedThread;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Instant;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A host that starts no real threads. Instead, each thread's body runs when a test thread calls {@link #runThread}. Timers never fire. */
public final class ThreadlessHost implements Host {

    private static final int SPINS = 200;
    private static final Timer NEVER = () -> {};
    private static final Thread UNSTARTED_THREAD = new UnstartedThread();

    /** The number of threads that have been started but have not run yet. Written by the test threads that start or run a thread body. */
    private final AtomicInteger startedThreads = new AtomicInteger();

    /** The body that all threads of a run share; written before {@link #startedThreads} is first incremented. */
    private @Nullable Runnable threadBody;

    /** Runs the body of one started thread on the calling thread. Returns false if no thread is pending after a brief spin. */
    public boolean runThread() {
        for (int spins = 0; spins < SPINS; spins++) {
            int now = startedThreads.get();
            if (now > 0 && startedThreads.compareAndSet(now, now - 1)) {
                Runnable known = threadBody;
                assert known != null;
                known.run();
                return true;
            }
            Thread.onSpinWait();
        }
        return false;
    }

    /** Runs all started threads, including any that they start in turn. */
    public void runAllThreads() {
        while (startedThreads.get() > 0) {
            runThread();
        }
    }

    @Override
    public boolean allowsIdleThreads() {
        return false;
    }

    @Override
    public ThreadFactory threads(String name) {
        return task -> {
            threadBody = task;
            startedThreads.incrementAndGet();
            return UNSTARTED_THREAD;
        };
    }

    @Override
    public long nanoTime() {
        return 0;
    }

    @Override
    public Instant now() {
        return Instant.EPOCH;
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        return NEVER;
    }

    @Override
    public void execute(Runnable action) {
        throw new AssertionError("unexpected background action: this host's timers never fire");
    }
}
