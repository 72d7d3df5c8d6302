package dev.braid.internal.crew;

import dev.braid.internal.host.DelegateThread;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves a busy {@link Worker} to another thread for one call, so that a cancellation interrupts that thread. The worker is shielded on the
 * way there and back, and a pending interrupt therefore moves with it.
 *
 * @param <V> the type of the result
 */
final class DelegatedCall<V extends @Nullable Object> implements Runnable {
    private final Worker worker;
    private final boolean interrupts;
    private final Supplier<ScopedValue.Carrier> attach;
    private final Supplier<V> part;

    // Written by the delegate, and read after the call.
    private @Nullable V result;
    private @Nullable Throwable thrown;

    /** Creates a call of {@code part}. {@code attach} attaches the calling thread to the worker, and returns the scoped values to bind. */
    DelegatedCall(Worker worker, boolean interrupts, Supplier<ScopedValue.Carrier> attach, Supplier<V> part) {
        this.worker = worker;
        this.interrupts = interrupts;
        this.attach = attach;
        this.part = part;
    }

    /** Has {@code delegate} run {@code body}, which must {@link #run} this call. Called by the worker's thread, outside any shield. */
    @SuppressWarnings("NullAway") // the result is null only if V allows it
    V await(DelegateThread delegate, Runnable body) {
        worker.shield(interrupts);
        try {
            delegate.call(body);
        } finally {
            worker.attach(Thread.currentThread());
            worker.unshield(interrupts);
        }
        if (thrown != null) {
            DelegatedCall.<RuntimeException>rethrow(thrown);
        }
        return result;
    }

    @Override
    public void run() {
        attach.get().run(() -> {
            worker.unshield(interrupts);
            try {
                result = part.get();
            } catch (Throwable t) {
                thrown = t;
            } finally {
                worker.shield(interrupts);
            }
        });
    }

    @SuppressWarnings("unchecked") // a source may throw a checked exception that it does not declare
    private static <X extends Throwable> void rethrow(Throwable thrown) throws X {
        throw (X) thrown;
    }
}
