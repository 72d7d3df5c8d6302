package dev.braid.internal.executor;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.IntrusiveList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * The tasks of one run that wait for a thread. Submitting threads push their tasks onto a lock-free stack; a thread that needs a task takes
 * the whole stack and reverses it into FIFO order. Submitters and workers therefore seldom contend.
 */
final class SubmissionQueue<T extends SubmissionQueue.Submission> {

    /** A queued task, which can be in at most one queue at a time. */
    abstract static class Submission extends IntrusiveList.Node<Submission> {

        // Valid while the task is on the stack.
        private @Nullable Submission below;
        private int height; // the number of tasks on the stack up to and including this one
    }

    /** A sentinel that replaces the top of the stack once no more tasks may be added. */
    private static final Submission CLOSED = new Submission() {};

    private final AtomicReference<@Nullable Submission> top = new AtomicReference<>();

    /** How many tasks have been taken; incremented under the lock. */
    private final AtomicLong taken = new AtomicLong();

    /** How many of the taken tasks have finished. */
    private final AtomicLong ended = new AtomicLong();

    @GuardedBy("this")
    private final IntrusiveList<Submission> inOrder = new IntrusiveList<>();

    /** The tasks that were taken but have not started; null if tasks start as soon as they are taken. Changed under the lock. */
    private final @Nullable Set<T> deferred;

    /**
     * The size of {@link #inOrder}. This count is increased before tasks are moved to that list, so that {@link #size()} never misses a
     * task. Written under the lock.
     */
    private final AtomicInteger sizeInOrder = new AtomicInteger();

    /** Creates a queue. {@code defers} is true if a per-key limit may delay tasks after they have been taken. */
    SubmissionQueue(boolean defers) {
        deferred = defers ? new LinkedHashSet<>() : null;
    }

    /** Adds a task; returns false if the queue is closed. Does not block. */
    boolean add(T task) {
        Submission below;
        do {
            below = top.get();
            if (below == CLOSED) {
                return false;
            }
            setBelow(task, below);
        } while (!top.compareAndSet(below, task));
        return true;
    }

    private static void setBelow(Submission task, @Nullable Submission below) {
        task.below = below;
        task.height = height(below) + 1;
    }

    private static int height(@Nullable Submission top) {
        return top == null ? 0 : top.height;
    }

    /** Returns the number of queued tasks. The result may be too high while another thread is moving tasks from the stack to the list. */
    int size() {
        int stacked = height(top.get()); // read the stack first, so that tasks that are moving to the list are not missed
        return stacked + sizeInOrder.get();
    }

    /** Like {@link #size()}, but includes the tasks that were taken but have not started. */
    int unstarted() {
        if (deferred == null) {
            return size();
        }
        synchronized (this) {
            return size() + deferred.size();
        }
    }

    // Taking

    /** Removes and returns the task that has waited longest; null if there is none. */
    synchronized @Nullable T take() {
        T task = poll();
        if (task != null) {
            taken.setRelease(taken.get() + 1);
            if (deferred != null) {
                deferred.add(task);
            }
        }
        return task;
    }

    /** Returns how many tasks have been taken. */
    long taken() {
        return taken.get();
    }

    /** Records that a taken task is starting or will never start; returns false if {@link #removeAll} has removed it. */
    boolean removeDeferred(T task) {
        if (deferred == null) {
            return true;
        }
        synchronized (this) {
            return deferred.remove(task);
        }
    }

    /** Records that a taken task has finished or will never start. */
    void countEnded() {
        ended.getAndIncrement();
    }

    /** Removes a task so that it will not run. Returns false if the task is already starting or was already removed. */
    synchronized boolean remove(T task) {
        drainStack(null);
        boolean removed = inOrder.remove(task);
        sizeInOrder.setRelease(inOrder.size());
        return removed || (deferred != null && deferred.remove(task));
    }

    /** Removes and returns all tasks that have not started. */
    synchronized List<T> removeAll() {
        List<T> all = new ArrayList<>();
        if (deferred != null) {
            all.addAll(deferred);
            deferred.clear();
        }
        for (T task = poll(); task != null; task = poll()) {
            all.add(task);
        }
        return all;
    }

    @SuppressWarnings("unchecked") // only instances of T are added
    @GuardedBy("this")
    private @Nullable T poll() {
        if (inOrder.isEmpty()) {
            drainStack(null);
        }
        T task = (T) inOrder.poll();
        sizeInOrder.setRelease(inOrder.size());
        return task;
    }

    /** Moves all tasks from the stack to the end of the list, and sets the top of the stack to {@code newTop}. */
    @GuardedBy("this")
    private void drainStack(@Nullable Submission newTop) {
        Submission last = inOrder.last();
        Submission task;
        do {
            task = top.get();
            if (task == newTop || task == CLOSED) {
                return;
            }
            sizeInOrder.set(inOrder.size() + height(task));
        } while (!top.compareAndSet(task, newTop));
        while (task != null) {
            Submission below = task.below;
            task.below = null;
            inOrder.addAfter(last, task);
            task = below;
        }
    }

    // Closing

    /** Closes the queue to new tasks. */
    synchronized void close() {
        drainStack(CLOSED);
    }

    /** Closes the queue if it is empty and all tasks have finished. */
    synchronized void closeIfIdle() {
        if (inOrder.isEmpty() && taken.get() == ended.get()) {
            top.compareAndSet(null, CLOSED);
        }
    }

    /** Returns whether the queue is closed and empty. */
    boolean isExhausted() {
        return top.get() == CLOSED && sizeInOrder.get() == 0;
    }

    /** Returns whether the queue is closed and all its tasks have finished. */
    synchronized boolean isDrained() {
        return isExhausted() && taken.get() == ended.get();
    }
}
