package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Watchdog;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.text.Durations;
import java.lang.System.Logger.Level;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Decides when the thread that calls {@code forEachOnCaller} serves its {@link CallerFeed}s: whenever it would otherwise wait, and once per
 * result, so that a slow consumer does not starve the tasks. The thread cannot consume results while it reads, so a warning is logged if a
 * source blocks.
 */
final class CallerFeeds extends Watchdog {
    private static final long NOT_SERVING = Long.MIN_VALUE;

    private final Thread thread = Thread.currentThread();
    private final Host host;
    private final RunPlan plan;
    private final long graceNanos;

    /** The feeds that have been started and not closed. Polling all feeds for each result would make a long {@code concat} quadratic. */
    private final CopyOnWriteArrayList<CallerFeed> feeds = new CopyOnWriteArrayList<>();

    /** Each returns whether results, or a failure, are waiting for the caller. */
    private final Queue<BooleanSupplier> outputs = new ConcurrentLinkedQueue<>();

    /** When the current read started; written by the caller, and read by the timer. */
    private volatile long servingSince = NOT_SERVING;

    CallerFeeds(RunPlan plan, BooleanSupplier hasResults) {
        super(CurrentContext.host());
        this.host = CurrentContext.host();
        this.plan = plan;
        this.graceNanos = Durations.nanos(plan.threads().interruption().grace());
        outputs.add(hasResults);
    }

    void addOutput(BooleanSupplier hasResults) {
        outputs.add(hasResults);
    }

    /** Starts polling {@code feed}, which has just queued a request. */
    void add(CallerFeed feed) {
        feeds.addIfAbsent(feed);
    }

    /** Stops polling a feed that has been closed, unless it has another request. Called by the caller. */
    void remove(CallerFeed feed) {
        feeds.remove(feed);
        if (feed.needsCaller()) { // checked last, because the thread that queued the request may have found the feed still present
            add(feed);
        }
    }

    /** Returns how many feeds {@link #serveOnce} polls. */
    int size() {
        return feeds.size();
    }

    boolean isCurrentThread() {
        return thread == Thread.currentThread();
    }

    /** Tells the caller that a feed needs it. Every wait of the caller then calls {@link #serveUntil} again. */
    void wake() {
        LockSupport.unpark(thread);
    }

    /** Serves the feeds until they need nothing more, or {@code ready} is true. */
    void serveUntil(BooleanSupplier ready) {
        while (!ready.getAsBoolean() && serveOnce()) {}
    }

    /** Serves each feed once, and returns whether any of them needed that. Throws only if the caller is cancelled or interrupted. */
    boolean serveOnce() {
        boolean served = false;
        for (CallerFeed feed : feeds) {
            if (feed.needsCaller() && !isBlocked(feed)) {
                serve(feed);
                served = true;
            }
        }
        return served;
    }

    private boolean isBlocked(CallerFeed feed) {
        return servingSince != NOT_SERVING && feeds.stream().anyMatch(other -> other.blocks(feed));
    }

    private void serve(CallerFeed feed) {
        long outer = servingSince;
        servingSince = host.nanoTime();
        begin(graceNanos);
        try {
            feed.serve();
        } catch (Exception cancelled) {
            throw Exceptions.<RuntimeException>sneakyThrow(cancelled);
        } finally {
            servingSince = outer;
        }
    }

    @Override
    protected long check() {
        long since = servingSince;
        if (since == NOT_SERVING) {
            return IDLE;
        }
        long blocked = host.nanoTime() - since;
        if (blocked < graceNanos) {
            return graceNanos - blocked;
        }
        if (outputs.stream().anyMatch(BooleanSupplier::getAsBoolean)) {
            stop();
            host.execute(() -> BraidLog.log(Level.WARNING, plan.label() + ": forEachOnCaller has been blocked in its source for "
                    + Durations.text(blocked) + " while results are waiting. The calling thread reads an iterator or stream, and runs the"
                    + " stages before the first parallel one. Add buffer(n) after the source or stage that blocks", null));
        }
        return blocked;
    }

    @Override
    protected void onFailed(Throwable thrown) {
        // Only the warning is lost.
    }
}
