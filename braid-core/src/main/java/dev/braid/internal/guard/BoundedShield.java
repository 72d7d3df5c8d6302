package dev.braid.internal.guard;

import dev.braid.Context;
import dev.braid.internal.context.CancellableContextNode;
import dev.braid.internal.context.Cleanup;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.form.ScopeBlock;
import dev.braid.internal.host.TimerChain;
import dev.braid.internal.plan.Interruption;
import dev.braid.internal.run.InterruptTarget;
import dev.braid.internal.text.Durations;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * A shield that delays a cancellation by the time that Braid waits before it repeats an interrupt. After that time, the code in the shield
 * is cancelled, and interrupted if it would have been without the shield.
 *
 * <p>Deferring only the interrupt would not be enough, because nested calls and the starter's HTTP clients react to the context.
 */
final class BoundedShield implements AutoCloseable {

    private final ContextNode context = new CancellableContextNode(CurrentContext.node().shield());
    private final Interruption options;
    private final List<Context.Registration> registrations = new ArrayList<>();
    private final TimerChain cancellation = new TimerChain();
    private final TimerChain interrupts = new TimerChain();

    /** Set by the first cancellation that would have interrupted the code. */
    private final AtomicBoolean isInterruptScheduled = new AtomicBoolean();

    /** Whether the code is no longer protected from interrupts; set by the timer. */
    private volatile boolean isInterruptDue;

    /** The block that receives the interrupts; written by the shielded thread, read by the timer. */
    private volatile @Nullable ScopeBlock block;

    /** Creates a shield for the calling code, which belongs to {@code target}. */
    BoundedShield(InterruptTarget target) {
        Interruption ofTarget = target.interruption();
        options = new Interruption(true, true, ofTarget.chosenCleanupTime(), ofTarget.grace());
        long delay = Durations.nanos(options.firstCleanupTime());
        ContextNode current = CurrentContext.node();
        registrations.add(current.onCancelled(() -> cancellation.schedule(context.host(), delay, () -> cancel(current))));
        target.interruptingContexts().forEach(interrupting -> registrations.add(interrupting.onCancelled(() -> {
            if (isInterruptScheduled.compareAndSet(false, true)) {
                interrupts.schedule(context.host(), delay, () -> interrupt(interrupting));
            }
        })));
    }

    /** Runs {@code code} in the shield. All calls share one delay. */
    void run(Runnable code) {
        try {
            Cleanup.runUnrecorded(() -> context.<Boolean, Exception>call(() -> callInBlock(code)));
        } catch (Exception e) {
            throw Exceptions.<RuntimeException>sneakyThrow(e);
        }
    }

    @Override
    public void close() {
        registrations.forEach(Context.Registration::remove);
        cancellation.close();
        interrupts.close();
    }

    private boolean callInBlock(Runnable code) throws Exception {
        var interruptible = new ScopeBlock(() -> isInterruptDue, context, options);
        block = interruptible;
        try {
            return interruptible.<Boolean>call(() -> {
                code.run();
                return true;
            });
        } finally {
            interruptible.leave(null);
        }
    }

    private void interrupt(ContextNode cancelled) {
        isInterruptDue = true;
        ScopeBlock running = block;
        if (running != null && context.ownCause() != null) {
            running.interruptAgain();
        }
        cancel(cancelled); // sends the first interrupt
        interrupts.schedule(context.host(), Durations.nanos(options.cleanupTime()), () -> interrupt(cancelled));
    }

    private void cancel(ContextNode cancelled) {
        context.cancelWithoutWaiting(
                Exceptions.cancelledBy("the cleanup time is over", Objects.requireNonNull(cancelled.ownCause())));
    }
}
