package dev.braid.internal.guard;

import dev.braid.Context;
import dev.braid.TaskCallable;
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
 * <p>Deferring only the interrupt would not be enough, because nested calls and the starter's HTTP clients react to the context. Unlike a
 * user's shield, this one leaves interrupts from other sources alone, because no timer would bound their delay.
 */
final class BoundedShield implements AutoCloseable {

    private final ContextNode context = new ContextNode(CurrentContext.node().shield(), ContextNode.NO_DEADLINE, false);
    private final Interruption options;
    private final boolean isInterruptible;
    private final List<Context.Registration> registrations = new ArrayList<>();
    private final TimerChain cancellation = new TimerChain();
    private final TimerChain interrupts = new TimerChain();

    /** Set by the first cancellation that would have interrupted the code. */
    private final AtomicBoolean isInterruptScheduled = new AtomicBoolean();

    /** Whether the code is no longer protected from interrupts; set by the timer. */
    private volatile boolean isInterruptDue;

    /** The block that receives the interrupts; written by the shielded thread, read by the timer. */
    private volatile @Nullable ScopeBlock block;

    /** Creates a shield for the calling code. */
    BoundedShield() {
        InterruptTarget target = InterruptTarget.ofCaller();
        Interruption ofTarget = target == null ? Interruption.DEFAULTS : target.interruption();
        List<ContextNode> interruptingContexts = target == null ? List.of() : target.interruptingContexts().toList();
        isInterruptible = !interruptingContexts.isEmpty();
        options = new Interruption(true, true, ofTarget.chosenCleanupTime(), ofTarget.grace());
        long delay = Durations.nanos(options.firstCleanupTime());
        ContextNode current = CurrentContext.node();
        registrations.add(current.onCancelled(() -> cancellation.schedule(context.host(), delay, () -> cancel(current))));
        interruptingContexts.forEach(interrupting -> registrations.add(interrupting.onCancelled(() -> {
            if (isInterruptScheduled.compareAndSet(false, true)) {
                interrupts.schedule(context.host(), delay, () -> interrupt(interrupting));
            }
        })));
    }

    /** Runs {@code code} in the shield. All calls share one delay. */
    void run(Runnable code) {
        try {
            TaskCallable<Boolean, Exception> body = () -> {
                code.run();
                return true;
            };
            Cleanup.runUnrecorded(() -> context.<Boolean, Exception>call(isInterruptible ? () -> callInBlock(body) : body));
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

    private boolean callInBlock(TaskCallable<Boolean, Exception> body) throws Exception {
        var interruptible = new ScopeBlock(() -> isInterruptDue, context, options);
        block = interruptible;
        try {
            return interruptible.<Boolean>call(body);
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
