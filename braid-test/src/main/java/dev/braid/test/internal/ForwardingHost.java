package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.PlatformDelegate;
import dev.braid.internal.host.Timer;
import java.time.Instant;
import java.util.concurrent.ThreadFactory;
import java.util.random.RandomGenerator;

/** A host that forwards all calls to a delegate. Subclasses override the methods whose behavior they change. */
public abstract class ForwardingHost implements Host {

    private final Host delegate;

    ForwardingHost(Host delegate) {
        this.delegate = delegate;
    }

    /** Returns the host to which calls are forwarded. */
    public final Host delegate() {
        return delegate;
    }

    @Override
    public long nanoTime() {
        return delegate.nanoTime();
    }

    @Override
    public Instant now() {
        return delegate.now();
    }

    @Override
    public RandomGenerator random() {
        return delegate.random();
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        return delegate.schedule(delayNanos, action);
    }

    @Override
    public boolean allowsIdleThreads() {
        return delegate.allowsIdleThreads();
    }

    @Override
    public ThreadFactory threads(String name) {
        return delegate.threads(name);
    }

    @Override
    public void execute(Runnable action) {
        delegate.execute(action);
    }

    @Override
    public void compute(PlatformDelegate platform, Runnable part) {
        delegate.compute(platform, part);
    }

    @Override
    public boolean computeElsewhere(PlatformDelegate platform, Runnable part) {
        return delegate.computeElsewhere(platform, part);
    }

    @Override
    public long workNanos() {
        return delegate.workNanos();
    }

    @Override
    public void giveWay(long nanos) {
        delegate.giveWay(nanos);
    }

    @Override
    public void yieldCarrier() {
        delegate.yieldCarrier();
    }

    @Override
    public void parkForTasks(Object blocker) {
        delegate.parkForTasks(blocker);
    }

    @Override
    public int carriers() {
        return delegate.carriers();
    }

    @Override
    public void onTaskSubmitted() {
        delegate.onTaskSubmitted();
    }

    @Override
    public void mayYield() {
        delegate.mayYield();
    }
}
