package dev.braid.internal.crew;

import java.util.OptionalLong;

/** An empty {@link Source} and a no-op {@link Work}, whose methods tests override as needed. */
class NoWork implements Source, Work {

    @Override
    public Claim claim(Worker worker, int maxTasks) {
        return Claim.NONE;
    }

    @Override
    public long available() {
        return exhausted() ? 0 : 1;
    }

    @Override
    public boolean exhausted() {
        return true;
    }

    @Override
    public void close() {}

    @Override
    public long claimed() {
        return 0;
    }

    @Override
    public OptionalLong size() {
        return OptionalLong.empty();
    }

    @Override
    public void perform(Worker worker) {
        worker.end();
    }

    @Override
    public long cleanupNanos(Worker worker) {
        return 1_000_000_000;
    }

    @Override
    public Worker newWorker() {
        return new Worker() {};
    }

    @Override
    public ScopedValue.Carrier attach(WorkerLoop loop) {
        return ScopedValue.where(ScopedValue.newInstance(), loop);
    }

    @Override
    public void onThreadFailed(Throwable thrown) {
        throw new AssertionError(thrown);
    }

    @Override
    public void onStuck(Worker worker, long epoch, Thread thread, long lateNanos) {
        throw new AssertionError("a task was reported as stuck although none was cancelled");
    }
}
