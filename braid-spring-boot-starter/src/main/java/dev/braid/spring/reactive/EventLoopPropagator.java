package dev.braid.spring.reactive;

import dev.braid.internal.propagation.PropagationCheck;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import reactor.core.scheduler.Schedulers;

/**
 * Logs a warning the first time a call to a policy blocks an event loop. It is a propagator only to be invoked on the caller's
 * thread, and propagates nothing.
 */
final class EventLoopPropagator implements PropagationCheck {

    private static final Log LOG = LogFactory.getLog(EventLoopPropagator.class);
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final String policy;
    private final AtomicBoolean warned = new AtomicBoolean();

    EventLoopPropagator(String policy) {
        this.policy = policy;
    }

    @Override
    public Snapshot capture() {
        if (Schedulers.isInNonBlockingThread() && !warned.get() && !isSubscribing() && warned.compareAndSet(false, true)) {
            LOG.warn(policy + ": called on the event loop " + Thread.currentThread().getName() + ", which cannot serve other requests"
                    + " until all tasks have finished. Move the call to a thread that may block: Mono.fromCallable(() -> "
                    + policy + ".map(…)).subscribeOn(Schedulers.boundedElastic())");
        }
        return Snapshot.NOTHING;
    }

    /** Returns whether the caller is subscribing to a pipeline's publisher, which is a nonblocking operation. */
    private static boolean isSubscribing() {
        return WALKER.walk(frames -> frames.anyMatch(frame -> Flow.Publisher.class.isAssignableFrom(frame.getDeclaringClass())));
    }

    /** Does not warn, because submitting a task to an executor does not block. */
    @Override
    public Snapshot captureDetached() {
        return Snapshot.NOTHING;
    }

    @Override
    public String toString() {
        return "event loop warning";
    }
}
