package dev.braid.internal.crew;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.DelegateThread;
import java.util.ArrayList;
import java.util.List;

/**
 * The threads that may read a crew's input. A {@link java.io.PipedInputStream} fails its writer once the thread that last read from it has
 * exited, and behind a {@link java.io.BufferedReader}, any reader may be that thread. So no reader exits before the input has ended, and
 * none has an idle timeout.
 *
 * <p>A crew's threads become readers on their first read, up to a maximum. A reader that must run no more tasks <em>retires</em>, but stays
 * alive and keeps its place. Any other thread has its reads done by a single delegate, and is therefore free to exit. The delegate is a
 * retired reader if there is one, so the number of readers does not grow with the number of tasks.
 */
final class ReaderThreads {
    private final CrewSettings settings;
    private final int max;

    /** The number of readers, including the retired ones. Written by the thread that uses the input. */
    private volatile int count;

    /** The threads that run no tasks. Only the first of them reads. */
    @GuardedBy("this")
    private final List<DelegateThread> delegates = new ArrayList<>(1);

    ReaderThreads(CrewSettings settings) {
        this.settings = settings;
        this.max = settings.threadPerTask() ? 0 : Math.min(settings.limit(), IdleThreads.MAX_IDLE);
    }

    int count() {
        return count;
    }

    /** Returns whether the calling thread has become a reader. Called only by the thread that uses the input. */
    boolean tryAdd() {
        int before = count;
        if (before < max) {
            count = before + 1;
        }
        return before < max;
    }

    /** Retires the calling reader, which must then leave the crew and {@linkplain DelegateThread#serve serve}. */
    synchronized DelegateThread retire() {
        var retired = new DelegateThread();
        delegates.add(retired);
        return retired;
    }

    /** Returns the thread that reads for the other threads. */
    synchronized DelegateThread delegate() {
        if (delegates.isEmpty()) {
            delegates.add(new DelegateThread(settings.threads()));
        }
        return delegates.getFirst();
    }

    /** Called when the crew has closed. */
    synchronized void dismiss() {
        while (!delegates.isEmpty()) {
            delegates.removeLast().dismiss();
        }
    }
}
