package dev.braid.internal.context;

import dev.braid.TaskCallable;
import dev.braid.internal.host.Cancellation;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lets a loop alternate between its own context and an enclosing one. Calling {@code Context.call} for each element instead would make a
 * publisher three times slower. An instance is confined to one thread, and that thread must be running in a context.
 */
public final class SwitchableBinding implements ThreadContext {

    private final ThreadContext own = Objects.requireNonNull(CurrentContext.binding());
    private final ThreadContext enclosing;
    private boolean isSwitched;

    /**
     * Creates a binding that can switch to {@code enclosing}. The calling thread must have entered {@code enclosing} before entering its
     * current context.
     */
    public SwitchableBinding(ThreadContext enclosing) {
        this.enclosing = enclosing;
    }

    /** Runs {@code loop} in the current context. The loop can temporarily {@linkplain #setSwitched switch} to the enclosing context. */
    public <R extends @Nullable Object> R call(TaskCallable<R, Exception> loop) throws Exception {
        return ScopedValue.where(CurrentContext.BINDING, this).<R, Exception>call(loop::call);
    }

    public void setSwitched(boolean now) {
        isSwitched = now;
    }

    private ThreadContext current() {
        return isSwitched ? enclosing : own;
    }

    @Override
    public ContextNode context() {
        return current().context();
    }

    @Override
    public @Nullable ContextNode ownerContext() {
        return own.ownerContext();
    }

    @Override
    public @Nullable Cancellation cancellation() {
        return current().cancellation();
    }

    @Override
    public @Nullable RunningTask runningTask() {
        return own.runningTask();
    }

    @Override
    public boolean takeInterrupt() {
        return own.takeInterrupt();
    }
}
