package dev.braid.property;

import dev.braid.property.Tree.Run;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.concurrent.locks.LockSupport;

/** Iterates over a run's task indexes, and yields, sleeps, throws or blocks as its {@link Tree.Source} specifies. */
final class TaskIterator implements Iterator<Integer> {

    private final VirtualTimeHost host;
    private final Call call;
    private final Run run;
    private int next;

    /** Whether the source has already slept, thrown or blocked. It does so only once. */
    private boolean behaviorApplied;

    TaskIterator(VirtualTimeHost host, Call call) {
        this.host = host;
        this.call = call;
        this.run = call.run();
    }

    @Override
    public boolean hasNext() {
        call.sourceChecks().pullStarted();
        try {
            applyBehavior();
        } catch (RuntimeException e) {
            call.sourceChecks().pullFailed(e);
            throw e;
        }
        boolean more = next < run.tasks().size();
        call.sourceChecks().pullEnded(more);
        return more;
    }

    @Override
    public Integer next() {
        if (next == run.tasks().size()) {
            throw new NoSuchElementException();
        }
        return next++;
    }

    private void applyBehavior() {
        if (run.source().behavior() == Tree.Source.Behavior.YIELDS) {
            host.mayYield();
        }
        if (behaviorApplied || next < run.source().at()) {
            return;
        }
        behaviorApplied = true;
        try {
            switch (run.source().behavior()) {
                case PLAIN, YIELDS -> {}
                case SLEEPS -> host.sleep(Duration.ofMillis(5));
                case THROWS -> throw new IllegalStateException("source, at " + next);
                case BLOCKS -> untilInterrupted();
            }
        } catch (InterruptedException e) {
            call.drain().sourceInterrupted();
            throw new IllegalStateException("source interrupted, at " + next, e);
        }
    }

    private void untilInterrupted() throws InterruptedException {
        while (!Thread.interrupted()) {
            LockSupport.park(this);
        }
        throw new InterruptedException();
    }
}
