package dev.braid.cli.run;

import dev.braid.cli.input.Job;
import dev.braid.cli.task.JobResult;
import java.util.Collection;
import java.util.Optional;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Holds the results of finished jobs that cannot be printed yet, for example because an earlier job is still running. The buffer is bounded
 * by memory use, because inputs may be long. No more jobs start while it is full. Thread-safe.
 */
final class ResultBuffer {

    private static final long MAX_BYTES = 24L << 20;

    private final ConcurrentNavigableMap<Long, JobResult> results = new ConcurrentSkipListMap<>();

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition hasRoom = lock.newCondition();

    /** Guarded by lock. */
    private long bytes;

    void add(JobResult result) {
        results.put(result.job().position(), result);
        addBytes(result.memoryBytes());
    }

    /** Removes and returns the job's result, if any. */
    Optional<JobResult> remove(Job job) {
        Optional<JobResult> removed = Optional.ofNullable(results.remove(job.position()));
        removed.ifPresent(result -> addBytes(-result.memoryBytes()));
        return removed;
    }

    Optional<JobResult> get(Job job) {
        return Optional.ofNullable(results.get(job.position()));
    }

    private void addBytes(long change) {
        lock.lock();
        try {
            bytes += change;
            if (bytes < MAX_BYTES) {
                hasRoom.signalAll();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until the buffer has room. This cannot deadlock, because the next job to be printed has already been taken from the input and
     * does not wait for room.
     */
    void awaitRoom() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (bytes >= MAX_BYTES) {
                hasRoom.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Returns the results, in input order. */
    Collection<JobResult> all() {
        return results.values();
    }
}
