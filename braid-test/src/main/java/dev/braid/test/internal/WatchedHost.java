package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** A host that tracks its threads, timers and callbacks, and reports the ones that are left. */
public final class WatchedHost extends ForwardingHost {

    /** The maximum number of pauses, each at least {@link #PAUSE_NANOS} long, to wait for threads that are about to end. */
    private static final int MAX_PAUSES = 5_000;

    private static final long PAUSE_NANOS = 1_000_000;

    /** The threads that were created and have not ended. */
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /** The timers that are neither due nor cancelled. */
    private final Set<Object> timers = ConcurrentHashMap.newKeySet();

    /** The actions given to {@link #execute} that have not ended. Their threads are not tracked. */
    private final Set<Object> callbacks = ConcurrentHashMap.newKeySet();

    /** Whether {@link #nanoTime} was called; written by its callers. */
    private volatile boolean clockRead;

    public WatchedHost(Host delegate) {
        super(delegate);
    }

    /** Returns whether {@link #nanoTime} was called, which shows that contexts use this host. */
    public boolean isClockRead() {
        return clockRead;
    }

    /**
     * Describes the threads, timers and callbacks that are left, after waiting for threads that are about to end. Empty if none are left.
     */
    public String describeLeaks() {
        boolean interrupted = Thread.interrupted();
        List<Thread> busyThreads = busyThreads(); // not read again after the loop, because an idle worker may wake up to exit
        for (int pauses = 0; pauses < MAX_PAUSES && !(busyThreads.isEmpty() && callbacks.isEmpty()); pauses++) {
            delegate().giveWay(PAUSE_NANOS);
            busyThreads = busyThreads();
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        StringJoiner text = new StringJoiner("\n");
        if (!busyThreads.isEmpty()) {
            text.add("threads: " + busyThreads.size()).add(Threads.stacks(busyThreads));
        }
        if (!timers.isEmpty()) {
            text.add("timers that were not cancelled: " + timers.size()
                    + " (look for an unclosed stream, or an onCancel registration on a context with a deadline)");
        }
        if (!callbacks.isEmpty()) {
            text.add("observer calls or onCancel actions that have not returned: " + callbacks.size());
        }
        return text.toString();
    }

    private List<Thread> busyThreads() {
        return threads.stream().filter(thread -> thread.isAlive() && !Threads.isIdle(thread)).toList();
    }

    @Override
    public long nanoTime() {
        clockRead = true;
        return delegate().nanoTime();
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        Object entry = new Object();
        timers.add(entry);
        Timer timer = delegate().schedule(delayNanos, () -> {
            timers.remove(entry);
            action.run();
        });
        return () -> {
            timers.remove(entry);
            timer.cancel();
        };
    }

    @Override
    public ThreadFactory threads(String name) {
        ThreadFactory factory = delegate().threads(name);
        return work -> {
            Thread thread = factory.newThread(() -> {
                try {
                    work.run();
                } finally {
                    threads.remove(Thread.currentThread());
                }
            });
            threads.add(thread);
            return thread;
        };
    }

    @Override
    public void execute(Runnable action) {
        callbacks.add(action);
        delegate().execute(() -> {
            try {
                ScopedValue.where(CURRENT, this).run(action);
            } finally {
                callbacks.remove(action);
            }
        });
    }
}
