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

    CallerPull(Pull upstream, @Nullable CallerFeeds feeds) {
        super(upstream);
        this.feeds = feeds;
    }

    @Override
    public Object next() throws Exception {
        beforePulling();
        return forward(upstream.next());
    }

    @Override
    public void pushTo(Downstream to) throws Exception {
        beforePulling();
        upstream.pushTo(next -> {
            boolean wantsMore = to.push(forward(next));
            if (wantsMore) {
                beforePulling();
            }
            return wantsMore;
        });
    }

    private void beforePulling() throws InterruptedException {
        StageFailures.throwIfStopped();
        if (feeds != null) {
            feeds.serveOnce();
        }
    }
}
