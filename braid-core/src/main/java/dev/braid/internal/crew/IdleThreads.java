package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** A lock-free stack of the threads that have left a {@link Crew} and are waiting to become its next spares. */
final class IdleThreads {

    /**
     * The maximum number of idle threads; any others exit. Without this cap, an unlimited run would retain the stacks and thread-locals of
     * its largest burst.
     */
    static final int MAX_IDLE = 1_024;

    /** The most recent entry, or null if no thread is idle. Updated by CAS by any thread. */
    private final AtomicReference<@Nullable IdleEntry> top = new AtomicReference<>();

    /** Represents a single wait by an idle thread. Entries are never reused, which avoids the ABA problem. */
    static final class IdleEntry implements Host.IdleWait {
        private final Thread thread = Thread.currentThread();

        // Written before the entry is published.
        private @Nullable IdleEntry below;
        private int height;

        /** Whether the wait is over; written by the thread that has removed this entry. */
        private volatile boolean woken;

        /** Parks the entry's thread until it is woken. */
        void await() {
            while (!woken) {
                LockSupport.park(this);
                Thread.interrupted(); // an interrupt can only be meant for a task that has finished
            }
        }
    }

    /** Adds the calling thread without parking it. Returns null if {@code max} threads are idle already, or memory is exhausted. */
    @Nullable IdleEntry add(int max) {
        try {
            var entry = new IdleEntry();
            do {
                entry.below = top.get();
                entry.height = entry.below == null ? 1 : entry.below.height + 1;
                if (entry.height > max) {
                    return null;
                }
            } while (!top.compareAndSet(entry.below, entry));
            return entry;
        } catch (OutOfMemoryError full) {
            return null; // the thread must still leave its crew, or the join would hang
        }
    }

    /** Wakes the thread that was added last; returns false if none is idle. */
    boolean wakeOne() {
        for (IdleEntry entry = top.get(); entry != null; entry = top.get()) {
            if (top.compareAndSet(entry, entry.below)) {
                entry.woken = true;
                LockSupport.unpark(entry.thread);
                return true;
            }
        }
        return false;
    }

    void wakeAll() {
        while (wakeOne()) {}
    }
}
