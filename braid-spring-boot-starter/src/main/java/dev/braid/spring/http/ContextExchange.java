package dev.braid.spring.http;

import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.spring.internal.RequestContexts;
import java.io.IOException;
import java.io.InterruptedIOException;

/** Runs the blocking steps of an HTTP exchange so that cancelling the caller's context interrupts them. */
final class ContextExchange {

    private ContextExchange() {}

    /** Runs one step of the exchange on the calling thread. */
    static <R> R call(TaskCallable<R, IOException> part) throws IOException {
        Context context = RequestContexts.ignoringDisconnect();
        TaskCallable<R, IOException> interruptible = () -> Context.callInterruptibly(part);
        try {
            // Avoid reentering the current context, which would make callInterruptibly start an unnecessary run when the caller is a task
            // or has no context.
            return context.equals(Context.current()) ? interruptible.call() : context.call(interruptible);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // Spring's HTTP client API cannot throw InterruptedException
            var interrupted = new InterruptedIOException("interrupted");
            interrupted.initCause(e);
            throw interrupted;
        }
    }
}
