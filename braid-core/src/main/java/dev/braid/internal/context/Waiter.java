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
 * One wait of the calling thread. It ends when it is signaled, when the context in which it was made is cancelled, or when the thread is
 * interrupted, whichever comes first. All of Braid's own waits inside a task are waiters, so that none outlasts a cancel, with interrupts
 * or without.
 */
public final class Waiter extends IntrusiveList.Node<Waiter> {

    private final Thread thread = Thread.currentThread();
    private final ContextNode context;

    /** Says where the work is that the thread waits for, if that is not its own stack; written before the wait. */
    private @Nullable Supplier<String> place;

    /** Whether the wait is over; written by the signaling thread before it unparks the waiting one. */
    private volatile boolean signaled;

    /** What {@link #await()} throws, if the wait has failed; written before {@link #signaled}. */
    private @Nullable Throwable failure;

    public Waiter() {
        this(CurrentContext.node());
    }

    /** Creates a wait that {@code context} aborts, instead of the current context. */
    public Waiter(ContextNode context) {
        this.context = context;
    }

    /** Sets what reports say about the wait, such as {@code at 10.0.0.5:5701}, in place of the method that waits. */
    public void setPlace(Supplier<String> description) {
        place = description;
    }

    /** Returns what {@code thread} waits for, if its wait has a {@linkplain #setPlace place} of its own; null otherwise. */
    public static @Nullable String placeOf(Thread thread) {
        return LockSupport.getBlocker(thread) instanceof Waiter waiter && waiter.place != null ? waiter.place.get() : null;
    }

    /** Ends the wait, even if it has not begun. Does not block. */
    public void signal() {
        signaled = true;
        LockSupport.unpark(thread);
    }

    /** Ends the wait with an exception, which the waiting thread throws. Does not block. */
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
     * @throws InterruptedException if the thread is interrupted, before or meanwhile
     * @throws dev.braid.CancelledException if the context is cancelled, before or meanwhile; if by its deadline, a
     *     {@link dev.braid.DeadlineExceededException}
     */
    public void await() throws InterruptedException {
        await(LockSupport::park);
    }

    /** Like {@link #await()}, for a signal that tasks send. Tests that run tasks on the caller's thread run them here. */
    public void awaitTasks() throws InterruptedException {
        await(host()::parkForTasks);
    }

    private void await(Consumer<Object> park) throws InterruptedException {
        try (Context.Registration _ = context.onCancelled(() -> LockSupport.unpark(thread))) {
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
     * Waits for the signal, at most for {@code nanos}. With 0 it only checks for a cancel or interrupt. Throws as {@link #await()} does.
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

    /** Throws as {@link #await()} does if the calling thread is interrupted, or the context of its code cancelled. */
    public static void throwIfCancelled(ContextNode context) throws InterruptedException {
        if (Interrupts.interrupted()) {
            throw new InterruptedException();
        }
        context.throwIfCancelledWithoutYield();
    }
}
