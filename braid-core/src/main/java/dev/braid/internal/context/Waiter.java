package dev.braid.internal.context;

import dev.braid.Context;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Interrupts;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.host.Timer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A one-shot wait by the calling thread. The thread blocks until it is signaled or interrupted, or until the context in which the waiter
 * was created is cancelled. Braid uses a waiter whenever it blocks inside a task, so cancellation aborts the wait even if interrupts are
 * disabled. If a task is waiting to start an attempt, a drain aborts the wait too.
 */
public final class Waiter extends IntrusiveList.Node<Waiter> {

    private final Thread thread = Thread.currentThread();
    private final ContextNode context;

    /** Describes where the awaited work is running, if the thread's stack trace does not show that; written before the wait. */
    private @Nullable Supplier<String> place;

    /** Whether the wait is over. The signaling thread sets this flag before unparking the waiting thread. */
    private volatile boolean signaled;

    /** The exception that {@link #await()} throws, if the wait has failed; written before {@link #signaled}. */
    private @Nullable Throwable failure;

    public Waiter() {
        this(CurrentContext.node());
    }

    /** Creates a waiter that responds to the cancellation of {@code context} instead of the current context. */
    public Waiter(ContextNode context) {
        this.context = context;
    }

    /** Sets a location, such as {@code at 10.0.0.5:5701}, that reports display instead of the blocked method. */
    public void setPlace(Supplier<String> description) {
        place = description;
    }

    /** Returns the {@linkplain #setPlace location} of the work that {@code thread} is waiting for, or null if none was set. */
    public static @Nullable String placeOf(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof Waiter waiter && waiter.place != null ? waiter.place.get() : null;
    }

    /** Wakes the waiting thread. If the thread is not waiting yet, its wait will return immediately. Does not block. */
    public void signal() {
        signaled = true;
        LockSupport.unpark(thread);
    }

    /** Wakes the waiting thread and makes it throw {@code thrown}. Does not block. */
    public void fail(Throwable thrown) {
        failure = thrown;
        signal();
    }

    public Thread thread() {
        return thread;
    }

    public Host host() {
        return context.host();
    }

    /**
     * Waits for the signal.
     *
     * @throws InterruptedException if the thread is interrupted before or during the wait
     * @throws dev.braid.CancelledException if the context is cancelled before or during the wait, other than by its deadline
     * @throws dev.braid.DeadlineExceededException if the context is cancelled by its deadline
     */
    public void await() throws InterruptedException {
        await(LockSupport::park);
    }

    /**
     * Like {@link #await()}, for a signal that comes from tasks. If a test host runs tasks on the caller's thread, the tasks run during
     * this call.
     */
    public void awaitTasks() throws InterruptedException {
        await(host()::parkForTasks);
    }

    private void await(Consumer<Object> park) throws InterruptedException {
        Runnable wake = () -> LockSupport.unpark(thread);
        RunningTask task = CurrentContext.task();
        try (Context.Registration _ = context.onCancelled(wake);
                Context.Registration _ = task == null ? null : task.onDrain(wake)) {
            while (!signaled) {
                throwIfCancelled(context);
                park.accept(this);
            }
        }
        if (failure != null) {
            throw Exceptions.<RuntimeException>sneakyThrow(failure);
        }
    }

    /**
     * Waits up to {@code nanos} for the signal. If {@code nanos} is 0, only checks for cancellation and interruption. Throws the same
     * exceptions as {@link #await()}.
     */
    public void awaitNanos(long nanos) throws InterruptedException {
        if (nanos == 0) {
            throwIfCancelled(context);
            return;
        }
        Timer timer = context.host().schedule(nanos, this::signal);
        try {
            await();
        } finally {
            timer.cancel();
        }
    }

    /** Throws the same exceptions as {@link #await()} if the calling thread is interrupted or {@code context} is cancelled. */
    public static void throwIfCancelled(ContextNode context) throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        context.throwIfCancelledWithoutYield();
        RunningTask task = CurrentContext.task();
        if (task != null) {
            task.throwIfDrained();
        }
    }
}
