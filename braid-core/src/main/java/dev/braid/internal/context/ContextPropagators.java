package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.TaskCallable;
import dev.braid.internal.host.BraidLog;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The propagators that a context carries ({@link dev.braid.Context#withPropagator}). A run applies them in the same way as its policy's
 * propagators. This class applies the context's propagators to shields and detached contexts. In those contexts, an exception from a
 * propagator is only logged, because cleanup must run regardless.
 */
public final class ContextPropagators {

    public static final ContextPropagators NONE = new ContextPropagators(List.of(), List.of());

    /**
     * Whether any context has ever had a propagator. Most programs use none, and this flag saves those programs a scoped value lookup on
     * every submission.
     */
    private static volatile boolean inUse;

    private final List<Propagator> propagators;

    /**
     * The state that the propagators captured for the innermost shield or detached context. All children of that context share this list.
     */
    private final List<Propagator.Snapshot> detachedState;

    private ContextPropagators(List<Propagator> propagators, List<Propagator.Snapshot> detachedState) {
        this.propagators = propagators;
        this.detachedState = detachedState;
    }

    /** Returns the current context's propagators. Unlike {@link CurrentContext#node()}, this does not create a task's context. */
    public static ContextPropagators current() {
        ThreadContext current = inUse ? CurrentContext.binding() : null;
        return current == null ? NONE : current.propagators();
    }

    /** Returns the propagators, outermost first. */
    public List<Propagator> list() {
        return propagators;
    }

    ContextPropagators with(Propagator propagator) {
        if (!inUse) { // writing on every request would contend for the cache line
            inUse = true;
        }
        List<Propagator> all = new ArrayList<>(propagators);
        all.add(propagator);
        return new ContextPropagators(all, detachedState);
    }

    /** Captures the calling thread's state for a new shield or detached context. */
    ContextPropagators detach() {
        if (this == NONE) {
            return this;
        }
        List<Propagator.Snapshot> captured = new ArrayList<>(propagators.size());
        for (Propagator propagator : propagators) {
            logFailureOf(() -> captured.add(propagator.captureDetached()));
        }
        return new ContextPropagators(propagators, captured);
    }

    /**
     * Returns the instance whose detached state must be installed when the calling thread enters this context. Returns null if no state
     * needs to be installed. A thread with its own propagators keeps its own state, because a stored context must not leak one request's
     * credentials to another request.
     */
    @Nullable ContextPropagators stateOnEntry() {
        if (this == NONE || detachedState.isEmpty()) {
            return null;
        }
        ContextPropagators current = current();
        if (current.detachedState == detachedState) {
            return null; // the thread already has this state
        }
        return current == NONE ? this : current.detach();
    }

    /** Calls {@code block} with the detached form of the calling thread's state, without changing the thread's context. */
    public <R> R callDetached(Supplier<R> block) {
        try {
            return detach().<R, RuntimeException>callWithDetachedState(block::get);
        } catch (InterruptedException e) {
            throw Exceptions.<RuntimeException>sneakyThrow(e);
        }
    }

    <R extends @Nullable Object, X extends Exception> R callWithDetachedState(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        List<Propagator.Restore> restores = new ArrayList<>(detachedState.size());
        try {
            for (Propagator.Snapshot snapshot : detachedState) {
                logFailureOf(() -> restores.add(Objects.requireNonNull(snapshot.set(), "set() returned null")));
            }
            return block.call();
        } finally {
            restores.reversed().forEach(restore -> logFailureOf(restore::restore));
        }
    }

    private static void logFailureOf(Runnable step) {
        try {
            step.run();
        } catch (Exception e) {
            BraidLog.log(Level.WARNING, "a propagator failed for a shield or a detached context", e);
        }
    }
}
