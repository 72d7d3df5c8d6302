package dev.braid.internal.run;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.ThreadContext;
import dev.braid.internal.host.InterruptHandler;
import dev.braid.internal.plan.Interruption;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Code that Braid stops by interruption: a task, or the block of a scope. Used only by the thread that runs that code. */
public interface InterruptTarget {

    /** Returns the innermost task or block that the calling code belongs to; null if there is none. */
    static @Nullable InterruptTarget ofCaller() {
        ThreadContext binding = CurrentContext.binding();
        if (binding == null) {
            return null;
        }
        return binding.block() instanceof InterruptTarget block ? block : (InterruptTarget) binding.runningTask();
    }

    static boolean isCallerInterrupted() {
        InterruptTarget caller = ofCaller();
        return caller != null && caller.isInterrupted();
    }

    /** Returns whether the calling code has been asked to stop, whether or not Braid interrupts it. */
    static boolean isCallerAskedToStop() {
        InterruptTarget caller = ofCaller();
        boolean inContextBlock = CurrentContext.binding() != caller; // for example, inside Context.run, which never interrupts
        return (caller != null && caller.isAskedToStop()) || (inContextBlock && CurrentContext.node().isCancelled());
    }

    @Nullable InterruptHandler interruptHandler();

    /**
     * Redirects all of Braid's interrupts for this thread to {@code handler}, or back to the thread if {@code handler} is null. When this
     * method returns, no interrupt is in flight to the previous receiver.
     */
    void setInterruptHandler(@Nullable InterruptHandler handler);

    /** Deactivates the current handler, if any, because a nested call or a shield is taking over. */
    default void dismissInterruptHandler() {
        InterruptHandler handler = interruptHandler();
        if (handler != null) {
            handler.leave();
        }
    }

    /** Returns whether Braid has interrupted this code, even if the interrupt was consumed or deferred. False in a shield. */
    boolean isInterrupted();

    /** Like {@link #isInterrupted()}, but also true if the interrupt is still on its way, held back by a shield, or disabled. */
    boolean isAskedToStop();

    /**
     * Makes an interrupt that is still on its way arrive now. Code that polls its context can notice a cancellation before the canceller
     * has reached its thread.
     *
     * @return whether this code is {@linkplain #isInterrupted() interrupted}
     */
    @CanIgnoreReturnValue
    boolean receiveDueInterrupt();

    /**
     * Returns a number that grows with each interrupt that may have cut this code short, including repeats. An interrupt does not count if
     * its cancellation arrived inside one of the code's own shields, or if the code has cancelled itself.
     */
    int interruptCount();

    /** Returns an action with which any thread can repeat the interrupt that this code has received. */
    Runnable interruptRepeater();

    /** Returns the contexts whose cancellation interrupts this code. There are none inside a shield. */
    Stream<ContextNode> interruptingContexts();

    Interruption interruption();

    /** Returns the cleanup budget of this code, which must have been {@linkplain #isInterrupted() interrupted}. */
    CleanupBudget cleanupBudget();

    /** Returns the failures with which this code or its nested runs have closed channels; see {@link ProducerFailures}. */
    List<CloseCause> closeCauses();

    void setCloseCauses(List<CloseCause> causes);
}
