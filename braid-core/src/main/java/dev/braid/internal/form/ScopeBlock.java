package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Shieldable;
import dev.braid.internal.context.ThreadContext;
import dev.braid.internal.host.Cancellation;
import dev.braid.internal.run.TaskWorker;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The block of a scope, in the thread that opened the scope: ends its waits when the scope is cancelled and the block does not know it yet.
 * Braid's own waits check this; other waits end by an interrupt, if the policy wants one.
 */
public final class ScopeBlock implements ThreadContext, Cancellation, Shieldable {

    // The interrupt is sent once. The cancelling thread and the block's thread agree by this monitor, which both hold as long as
    // Thread.interrupt() takes, so the interrupt never comes after the block has ended. It is held back while the block joins, because join
    // itself reports the cancellation, and in a shield. An interrupt that was sent and not noticed is cleared at the start of these,
    // and at the end of the block.
    //
    // A thread has one flag for all interrupts. If it was set before, that is the caller's own interrupt, and the block ends by it. If it
    // is set after the block threw an InterruptedException, which clears the flag, that is another interrupt. So only Braid's interrupt is
    // cleared; another one that arrives while Braid's is still unnoticed is lost with it.

    private final ScopeRun<?> scope;
    private final ContextNode context;
    private final boolean interrupts;
    private final Thread thread = Thread.currentThread();
    private final @Nullable TaskWorker worker = TaskWorker.current();

    /** The block around this one in the same thread. */
    private final @Nullable ScopeBlock outer = (ScopeBlock) CurrentContext.block();

    /** What is bound around the scope; null if nothing is. */
    private final @Nullable ThreadContext binding = CurrentContext.binding();

    /** Ends the waits of the code that opened the scope. */
    private final @Nullable Cancellation around = Cancellation.ofCaller();

    /**
     * Unparks the thread when the scope is cancelled. Created at the first wait, or at once if cancellation interrupts; used by the block's
     * thread only.
     */
    private Context.@Nullable Registration registration;

    /** How many joins and shields hold the interrupt back. */
    @GuardedBy("this")
    private int holds;

    /** Whether the interrupt should be sent as soon as nothing holds it back. */
    @GuardedBy("this")
    private boolean due;

    @GuardedBy("this")
    private boolean sent;

    /** Whether the block has ended. */
    @GuardedBy("this")
    private boolean left;

    ScopeBlock(ScopeRun<?> scope, ContextNode context, boolean interrupts) {
        this.scope = scope;
        this.context = context;
        this.interrupts = interrupts;
    }

    <R extends @Nullable Object> R call(TaskCallable<? extends R, ?> block) throws Exception {
        if (interrupts) {
            listen();
        }
        try {
            return ScopedValue.where(CurrentContext.BINDING, this).<R, Exception>call(block::call);
        } finally {
            if (registration != null) {
                registration.close();
            }
        }
    }

    private void listen() {
        registration = context.onCancelled(() -> {
            if (interrupts) {
                interrupt();
            }
            LockSupport.unpark(thread);
        });
    }

    // For the context of the calling code

    @Override
    public ContextNode context() {
        return context;
    }

    @Override
    public @Nullable TaskWorker runningTask() {
        return isBoundHere() ? worker : null;
    }

    @Override
    public @Nullable ScopeBlock block() {
        return isBoundHere() ? this : null;
    }

    /** Returns false in a thread that only inherited the binding. */
    private boolean isBoundHere() {
        return Thread.currentThread() == thread;
    }

    // For Braid's own waits

    /** An interrupt by this scope ends the block's waits even if there is a shield around the scope. */
    @Override
    public boolean takeInterrupt() {
        return isBoundHere() && !isSent() && binding != null && binding.takeInterrupt();
    }

    @Override
    public @Nullable Cancellation cancellation() {
        return isBoundHere() ? this : null;
    }

    @Override
    public void registerWakeUp() {
        if (registration == null) {
            listen();
        }
        if (around != null) {
            around.registerWakeUp();
        }
    }

    @Override
    public boolean isCancelled() {
        // Once the scope has cancelled itself, the block's own work continues: only a cancellation of the surrounding context ends the wait.
        return scope.hasUnreportedCancel() || (around != null && around.isCancelled());
    }

    @Override
    public void throwIfCancelled() {
        if (context.isCancelled() && scope.hasUnreportedCancel()) {
            context.throwIfCancelled();
        } else if (around != null) {
            around.throwIfCancelled();
        }
    }

    // For other waits

    /** The scope was cancelled; called by the cancelling thread. */
    private synchronized void interrupt() {
        due = true;
        send();
    }

    @GuardedBy("this")
    private void send() {
        if (due && holds == 0 && !left && scope.hasUnreportedCancel()) {
            due = false;
            if (!thread.isInterrupted() && !isInterruptedFromOutside()) { // one interrupt for both: a second one would cut off the cleanup
                sent = true;
                thread.interrupt();
            }
        }
    }

    /** Holds the interrupt back until {@link #release}. Called by the block's thread. */
    synchronized void hold() {
        holds++;
        if (sent && clearInterrupt()) {
            sent = false;
            due = true;
        }
    }

    /** Ends {@link #hold}, and sends the interrupt if the cancellation was still not reported to the block. */
    synchronized void release() {
        holds--;
        send();
    }

    /** Keeps the interrupts of this block and of all blocks around it away from its thread until {@link #unshield}. */
    @Override
    public boolean shield() {
        for (ScopeBlock block = this; block != null; block = block.outer) {
            block.hold();
        }
        return true;
    }

    @Override
    public void unshield() {
        for (ScopeBlock block = this; block != null; block = block.outer) {
            block.release();
        }
    }

    /**
     * Ends the block: no interrupt follows.
     *
     * @param thrown what the block has thrown, if anything
     * @return whether Braid interrupted it
     */
    synchronized boolean leave(@Nullable Throwable thrown) {
        left = true;
        if (sent && !(thrown instanceof InterruptedException)) {
            clearInterrupt();
        }
        return sent;
    }

    /**
     * Clears Braid's interrupt; returns whether it was still unnoticed. If another run of Braid's interrupted the thread too, that flag
     * stays.
     */
    private boolean clearInterrupt() {
        boolean unnoticed = Thread.interrupted();
        if (unnoticed && isInterruptedFromOutside()) {
            thread.interrupt();
        }
        return unnoticed;
    }

    private boolean isInterruptedFromOutside() {
        return (worker != null && worker.isInterrupted()) || (outer != null && outer.isSent());
    }

    private synchronized boolean isSent() {
        return sent && holds == 0;
    }
}
