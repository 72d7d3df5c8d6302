package dev.braid.internal.context;

import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.internal.host.Cancellation;
import dev.braid.internal.host.Interrupts;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The binding of a context to a thread, for the duration of {@link Context#call}. */
public final class ContextBinding implements ThreadContext, Cancellation {

    private final ContextNode context;
    private final Thread thread = Thread.currentThread();
    private final @Nullable RunningTask task = CurrentContext.task();
    private final @Nullable Shieldable block = CurrentContext.block();

    /** The enclosing binding on the same thread; null if there is none. */
    private final @Nullable ThreadContext outer = CurrentContext.binding();

    /** Whether a shield is deferring an interrupt that Braid did not send; used by the bound thread only. */
    private boolean interruptTaken;

    /**
     * The listener that unparks the bound thread when the context is cancelled. Null until the thread first waits. Used only by the bound
     * thread.
     */
    private Context.@Nullable Registration wakeUp;

    ContextBinding(ContextNode context) {
        this.context = context;
    }

    <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> function) throws X, InterruptedException {
        RunningTask shieldedTask = context.isShielding() && task != null && task.shield() ? task : null;
        Shieldable shieldedBlock = context.isShielding() && block != null && block.shield() ? block : null;
        // Defer an external interrupt. Braid's own interrupts are already deferred.
        interruptTaken = context.isShielding() && Thread.interrupted();
        try {
            if (shieldedTask != null) {
                shieldedTask.onShieldEntered();
            }
            if (shieldedBlock != null) {
                shieldedBlock.onShieldEntered();
            }
            return ScopedValue.where(CurrentContext.BINDING, this).<R, Exception>call(function::call);
        } catch (Exception e) {
            if (e instanceof InterruptedException) {
                Interrupts.reportInterruptedCall();
            }
            if (context.isShielding() && task != null) {
                task.onShieldThrew();
            }
            throw Exceptions.<X>sneakyThrow(e);
        } finally {
            if (wakeUp != null) {
                wakeUp.close();
            }
            if (interruptTaken) {
                thread.interrupt();
            }
            if (shieldedBlock != null) {
                shieldedBlock.unshield();
                shieldedBlock.onShieldLeft();
            }
            if (shieldedTask != null) {
                shieldedTask.unshield();
                shieldedTask.onShieldLeft();
            }
        }
    }

    @Override
    public ContextNode context() {
        return context;
    }

    @Override
    public @Nullable ContextNode ownerContext() {
        return outer == null ? null : outer.ownerContext();
    }

    @Override
    public @Nullable RunningTask runningTask() {
        return isBoundHere() ? task : null;
    }

    @Override
    public @Nullable Shieldable block() {
        return isBoundHere() ? block : null;
    }

    /** Returns whether the calling thread created this binding, as opposed to inheriting it. */
    private boolean isBoundHere() {
        return Thread.currentThread() == thread;
    }

    // Support for Braid's blocking operations

    @Override
    public boolean takeInterrupt() {
        if (!isBoundHere()) {
            return false;
        }
        if (context.isShielding()) {
            interruptTaken |= Thread.interrupted();
            return true;
        }
        return outer != null && outer.takeInterrupt();
    }

    /**
     * Returns this binding, or null if its context cannot be cancelled. Also returns null in a thread that inherited the binding. Stopping
     * such a thread is the responsibility of the code that started it.
     */
    @Override
    public @Nullable Cancellation cancellation() {
        return ContextNode.isCancellable(context) && isBoundHere() ? this : null;
    }

    @Override
    public void registerWakeUp() {
        if (wakeUp == null) {
            wakeUp = context.onCancelled(() -> LockSupport.unpark(thread));
        }
    }

    @Override
    public boolean isCancelled() {
        return context.ownCause() != null; // registerWakeUp linked the context, so there is no need to check ancestors
    }

    @Override
    public void throwIfCancelled() {
        context.throwIfCancelled();
    }
}
