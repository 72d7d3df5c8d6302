package dev.braid.internal.crew;

import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The threads of a crew: its workers, and the threads that wait for the crew to close. Workers are kept on stacks, not in
 * {@code IntrusiveList}s, so that a thread needs no lock to start or leave. The number of workers equals the peak number of threads,
 * because a worker without a thread is reused.
 */
public final class Roster {

    /** All workers ever created, newest first. */
    private final AtomicReference<@Nullable Worker> newest = new AtomicReference<>();

    /** The workers without a thread. Each entry is a new object, which avoids the ABA problem. */
    private final AtomicReference<@Nullable FreeWorker> free = new AtomicReference<>();

    final Joiners joiners = new Joiners();

    private record FreeWorker(Worker worker, @Nullable FreeWorker next) {}

    /** Returns the newest worker; the others are reachable through {@link Worker#next()}. */
    public @Nullable Worker newest() {
        return newest.get();
    }

    /** Returns the threads that are waiting or have waited for the crew, followed by the worker threads. Used in reports. */
    public List<Thread> threads() {
        List<Thread> threads = joiners.threads();
        for (Worker worker = newest(); worker != null; worker = worker.next()) {
            Thread thread = worker.thread();
            if (thread != null) {
                threads.add(thread);
            }
        }
        return threads;
    }

    /** Returns a worker without a thread, or null. */
    @Nullable Worker reuse() {
        while (true) {
            FreeWorker head = free.get();
            if (head == null || free.compareAndSet(head, head.next)) {
                return head == null ? null : head.worker;
            }
        }
    }

    /** Adds a new worker for the calling thread. */
    Worker add(Worker worker) {
        Worker head;
        do {
            head = newest.get();
            worker.nextInRoster = head;
        } while (!newest.compareAndSet(head, worker));
        return worker;
    }

    /** Frees a worker whose thread has left. */
    void release(Worker worker) {
        FreeWorker head;
        do {
            head = free.get();
        } while (!free.compareAndSet(head, new FreeWorker(worker, head)));
    }
}
