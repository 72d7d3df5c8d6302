package dev.braid.opentelemetry.outgoing;

import dev.braid.Context;
import java.util.function.Supplier;

/**
 * Runs a gRPC handler in a Braid context.
 *
 * @param outer the context that the handler would have without {@link IncomingGrpc}
 */
record HandlerScope(Context outer, Context inner) {

    private static final ScopedValue<HandlerScope> CURRENT = ScopedValue.newInstance();

    static Context contextForClients() {
        Context current = Context.current();
        return CURRENT.isBound() && CURRENT.get().inner.equals(current) ? CURRENT.get().outer : current;
    }

    void run(Runnable handler) {
        call(() -> {
            handler.run();
            return true;
        });
    }

    /** Calls {@code handler}. Its exceptions propagate unchanged, including undeclared checked ones. */
    <R> R call(Supplier<R> handler) {
        try {
            return ScopedValue.where(CURRENT, this).<R, InterruptedException>call(() -> inner.call(handler::get));
        } catch (InterruptedException e) {
            throw HandlerScope.<RuntimeException>sneakyThrow(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <X extends Exception> RuntimeException sneakyThrow(Exception e) throws X {
        throw (X) e;
    }
}
