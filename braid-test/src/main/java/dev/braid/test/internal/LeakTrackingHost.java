package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadFactory;

/** A host that tracks its threads, timers and callbacks in order to report leaks. */
public final class LeakTrackingHost extends ForwardingHost {

    /** How many times to pause, for at least {@link #PAUSE_NANOS} each time, while waiting for threads that are about to exit. */
    private static final int MAX_PAUSES = 5_000;

    private static final long PAUSE_NANOS = 1_000_000;

    /** The threads that were created and have not terminated. */
    private final Set<Thread> threads = ConcurrentHashMap.newKeySet();

    /** The timers that are neither due nor cancelled. */
    private final Set<Object> timers = ConcurrentHashMap.newKeySet();

    /** The actions passed to {@link #execute} that have not finished. Their threads are not tracked. */
    private final Set<Object> callbacks = ConcurrentHashMap.newKeySet();

    /** Whether {@link #nanoTime} has been called. Any thread may set this flag. */
    private volatile boolean clockRead;

    public LeakTrackingHost(Host delegate) {
        super(delegate);
    }

    /** Returns whether {@link #nanoTime} was called, which shows that contexts use this host. */
    public boolean isClockRead() {
        return clockRead;
    }

    /**
     * Waits for threads that are about to exit, and then describes the leaked threads, timers and callbacks. Returns an empty string if
     * nothing leaked.
     */
    public String describeLeaks() {
        boolean interrupted = Thread.interrupted();
        // Report the last snapshot from the loop. A later snapshot could include an idle worker that has woken up only to exit.
        List<Thread> busyThreads = busyThreads();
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
