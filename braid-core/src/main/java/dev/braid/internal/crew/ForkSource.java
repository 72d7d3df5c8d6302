package dev.braid.internal.crew;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.Spinner;
import java.lang.invoke.VarHandle;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A task queue that is fed by its owner and by the running tasks.
 *
 * <p>The source is <em>quiet</em> when all added tasks have finished. If only the owner and the running tasks add tasks, a quiet source
 * stays quiet while the owner waits. Another user thread may add a task at any time; such a task is covered by the owner's next wait. Once
 * the owner has {@linkplain #seal() sealed} the source, the source is exhausted as soon as it is quiet.
 *
 * <p>A task is counted first, then reported to observers, created and queued. So a thread that waits for the source to become quiet also
 * waits for observers. Once the source is closed and quiet, the owner freezes the count with one CAS: every task counted by then has been
 * reported, and later tasks are neither counted nor reported.
 */
public final class ForkSource implements Source, TaskEndListener, UninterruptibleWait.Awaitable {

    /**
     * The number of forks that must have been claimed before a thread spins while waiting for more. A scope that has forked fewer tasks is
     * probably about to join, and would then have to wait for the spinning thread.
     */
    private static final int MIN_FORKS_TO_SPIN = 8;

    /** A flag in {@link #added} that is set to stop further tasks from being counted. */
    private static final long COUNT_FROZEN = Long.MIN_VALUE;

    private final Queue<Object> waiting = new ConcurrentLinkedQueue<>();
    private final Consumer<Object> dropped;

    /**
     * The number of tasks added, plus the {@link #COUNT_FROZEN} flag. Incremented by the adding thread before the task can be claimed; the
     * owner sets the flag at the end.
     */
    private final AtomicLong added = new AtomicLong();

    /** How many tasks were claimed; written by the claiming thread after it has taken the task from the queue. */
    private final AtomicLong claimed = new AtomicLong();

    /** How many tasks have finished or were dropped; incremented as the last step of finishing or dropping a task. */
    private final AtomicLong ended = new AtomicLong();

    /** The thread that is waiting for the source to become quiet, or null; written by that thread before it checks the condition. */
    private volatile @Nullable Thread waiter;

    /** Whether the owner has finished adding tasks; written by the owner. */
    private volatile boolean sealed;

    /** Whether claims fail from now on; written by the closing thread. */
    private volatile boolean closed;

    /**
     * Creates an empty source.
     *
     * @param dropped receives each task that will never run because the source was closed. This callback may be called by any thread, and
     *     must not throw
     */
    public ForkSource(Consumer<Object> dropped) {
        this.dropped = dropped;
    }

    // Methods called by the owner and the tasks

    /** Adds a task, or drops it if the source is closed. The caller then calls {@link Crew#ensureWorkers()}. Does not block. */
    public void add(Object task) {
        if (add(() -> task) == null) {
            dropped.accept(task);
        }
    }

    /**
     * Like {@link #add(Object)}, but counts the task before creating it. Returns null, without creating the task, if {@link #awaitDropped}
     * has frozen the count.
     */
    public <F> @Nullable F add(Supplier<? extends F> factory) {
        if (!count()) {
            return null;
        }
        F task;
        try {
            task = factory.get();
            waiting.add(task);
        } catch (Throwable t) {
            countEnded(); // out of memory; without this, the source would never become quiet
            throw t;
        }
        VarHandle.fullFence();
        if (closed) {
            dropAll();
        }
        return task;
    }

    private boolean count() {
        long now;
        do {
            now = added.get();
        } while ((now & COUNT_FROZEN) == 0 && !added.compareAndSet(now, now + 1));
        return (now & COUNT_FROZEN) == 0;
    }

    private long added() {
        return added.get() & ~COUNT_FROZEN;
    }

    /** Returns whether all added tasks have finished. */
    public boolean isQuiet() {
        return ended.get() == added(); // read in this order, because a task is added before it finishes
    }

    /** Waits until the source is quiet. Called by the owner. */
    public void awaitQuiet() throws InterruptedException {
        waiter = Thread.currentThread();
        try {
            while (true) {
                if (Interrupts.interrupted()) { // checked first, so that an interrupt is noticed even if all tasks have already finished
                    throw new InterruptedException();
                }
                if (isQuiet()) {
                    return;
                }
                Host.ofCaller().parkForTasks(this);
            }
        } finally {
            waiter = null;
        }
    }

    @Override
    public void await() throws InterruptedException {
        awaitQuiet();
    }

    /**
     * Waits until any tasks that other threads are still adding or dropping have been dropped. The wait continues despite interrupts and
     * memory exhaustion. No task can be added afterward. Called by the owner once no task is running and the source is closed.
     */
    public void awaitDropped() {
        long all;
        do {
            UninterruptibleWait.await(this);
            all = ended.get();
        } while (!added.compareAndSet(all, all | COUNT_FROZEN));
    }

    /**
     * Declares that the owner will add no more tasks, so the source is exhausted as soon as it is quiet. The caller then calls
     * {@link Crew#closeIfDone()}.
     */
    public void seal() {
        sealed = true;
    }

    // Methods called by the crew

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        VarHandle.fullFence(); // required by Source: a thread that closes the source later must see that this worker is claiming
        Object task = poll();
        if (task == null) {
            return exhausted() ? Claim.NONE : Claim.NOT_NOW;
        }
        if (closed) {
            drop(task); // claimed too late to run
            return Claim.NONE;
        }
        worker.assign(claimed.getAndIncrement(), task);
        return Claim.TASK;
    }

    /**
     * Returns the next task, or null. An owner that is still in the scope's block may be about to add a task. In that case, this method
     * spins for about as long as it takes to start a thread.
     */
    private @Nullable Object poll() {
        for (long spin = 0; spin != Spinner.EXPIRED && !closed; spin = Spinner.spin(spin, Spinner.PARK_NANOS)) {
            Object task = waiting.poll();
            if (task != null || waiter != null || sealed || claimed.get() < MIN_FORKS_TO_SPIN) {
                return task;
            }
        }
        return null;
    }

    @Override
    public long available() {
        return waiting.isEmpty() ? 0 : Math.max(1, added() - claimed.get());
    }

    @Override
    public boolean exhausted() {
        return closed || (sealed && isQuiet());
    }

    @Override
    public void close() {
        closed = true;
        VarHandle.fullFence();
        dropAll();
    }

    private void dropAll() {
        for (Object task = waiting.poll(); task != null; task = waiting.poll()) {
            drop(task);
        }
    }

    private void drop(Object task) {
        try {
            dropped.accept(task);
        } catch (Throwable noMemoryOrStack) {
            // The run has been cancelled or has failed. Its owner would wait forever unless every task is counted.
        }
        countEnded();
    }

    @Override
    public boolean onEnded(Object task) {
        // Let onIdle() wake the owner. If the owner were woken now, it would have to wait again until this thread has left the crew.
        ended.incrementAndGet();
        return false;
    }

    @Override
    public void onIdle() {
        Thread owner = waiter;
        if (owner != null && isQuiet()) {
            LockSupport.unpark(owner);
        }
    }

    @Override
    public void onDropped(Object task) {
        drop(task);
    }

    private void countEnded() {
        long all = ended.incrementAndGet();
        if (all == added()) {
            LockSupport.unpark(waiter);
        }
    }

    @Override
    public long claimed() {
        return claimed.get();
    }

    @Override
    public OptionalLong sizeSoFar() {
        return OptionalLong.of(added());
    }

    @Override
    public OptionalLong size() {
        return exhausted() ? OptionalLong.of(added()) : OptionalLong.empty();
    }
}
