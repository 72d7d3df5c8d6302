package dev.braid.spring.reactive;

import dev.braid.Propagator;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import reactor.core.scheduler.Schedulers;

/** Propagates nothing, but sees the thread of each caller, and warns once if that is an event loop, which must not block. */
final class EventLoopPropagator implements Propagator {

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
                    + policy + ".map(…)).subscribeOn(Schedulers.boundedElastic()) (docs/spring.md)");
        }
        return Snapshot.NOTHING;
    }

    /** Whether the caller only subscribes to the publisher of a pipeline, which does not block. */
    private static boolean isSubscribing() {
        return WALKER.walk(frames -> frames.anyMatch(frame -> Flow.Publisher.class.isAssignableFrom(frame.getDeclaringClass())));
    }

    /** Submitting to an executor does not block. */
    @Override
    public Snapshot captureDetached() {
        return Snapshot.NOTHING;
    }

    @Override
    public String toString() {
        return "event loop warning";
    }
}
