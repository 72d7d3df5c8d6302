package dev.braid.pipeline.internal.graph;

import org.jspecify.annotations.Nullable;

/**
 * Checks for an interrupt or cancellation in the segment that runs on the calling thread. This check is inserted wherever elements enter
 * that segment, and in front of the sink.
 *
 * <p>Other stages check only when they wait, and they never have to wait if the consumer is slow. The consumer may not notice the
 * cancellation either, because an interrupt does not abort socket I/O on a platform thread.
 */
final class CallerPull extends FusedPull {

    /** The feeds to serve once per element; null in front of the sink. */
    private final @Nullable CallerFeeds feeds;

    /** Null except in front of the sink. */
    private final @Nullable WaitingCaller caller;

    private CallerPull(Pull upstream, @Nullable CallerFeeds feeds, @Nullable WaitingCaller caller) {
        super(upstream);
        this.feeds = feeds;
        this.caller = caller;
    }

    static CallerPull atEntry(Pull upstream, @Nullable CallerFeeds feeds) {
        return new CallerPull(upstream, feeds, null);
    }

    static CallerPull beforeSink(Pull upstream, WaitingCaller caller) {
        return new CallerPull(upstream, null, caller);
    }

    @Override
    public Object next() throws Exception {
        beforePulling();
        return deliver(upstream.next());
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        beforePulling();
        upstream.pushTo(next -> {
            boolean wantsMore = to.push(deliver(next));
            if (wantsMore) {
                beforePulling();
            }
            return wantsMore;
        });
    }

    private Object deliver(Object next) {
        if (caller != null) {
            caller.stopWaiting();
        }
        return forward(next);
    }

    private void beforePulling() throws InterruptedException {
        StageFailures.throwIfStopped();
        if (feeds != null) {
            feeds.serveOnce();
        }
    }
}
