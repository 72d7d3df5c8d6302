package dev.braid.verification.support;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.crew.ListSource;
import dev.braid.internal.crew.Source;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.plan.Policy;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.JoinMode;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunRole;
import java.util.Arrays;
import java.util.Iterator;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A run in which the test's threads stand in for worker threads. The run's tasks are consecutive integers starting at 0. */
public final class ThreadlessRun<A extends @Nullable Object> {

    private static final Object[] TASKS = IntStream.range(0, 64).boxed().toArray();

    public final ThreadlessHost host = new ThreadlessHost();
    public final LocalRun<A> actual;

    /** How many times the run has reported that its tasks have finished. */
    public final AtomicInteger closes = new AtomicInteger();

    public ThreadlessRun(FanOut policy, Source source, TaskFunction<Integer, Integer, ?> function, FanIn<Integer, A> fanIn) {
        RunPlan plan = Policy.planOf(policy);
        var role = RunRole.ofCall("map", JoinMode.later(closes::incrementAndGet), plan, source);
        this.actual = LocalRun.<Integer, Integer, A>create(plan, role, new ContextNode(host), source, function, fanIn);
        actual.start();
    }

    public static Source list(int tasks) {
        return new ListSource(Arrays.asList(Arrays.copyOf(TASKS, tasks)));
    }

    /** Returns a source with a slow iterator, so that threads often contend for the iterator. */
    public static Source slowIterator(int tasks) {
        Iterator<Object> quick = Arrays.asList(TASKS).subList(0, tasks).iterator();
        return new IteratorSource(new Iterator<Object>() {
            @Override
            public boolean hasNext() {
                return quick.hasNext();
            }

            @Override
            public Object next() {
                for (int i = 0; i < 300; i++) {
                    Thread.onSpinWait();
                }
                return quick.next();
            }
        });
    }

    /** Runs one of the run's threads, if a thread is started within a brief spin. Then waits for all threads to exit. */
    public void runThreadAndJoin() {
        host.runThread();
        actual.join();
    }

    public A result() {
        try {
            return actual.result();
        } catch (InterruptedException e) {
            throw new AssertionError("the caller was unexpectedly interrupted", e);
        }
    }

    /** Returns the exception that the run throws, or null if the run returns a result. */
    public @Nullable Throwable thrown() {
        try {
            actual.result();
            return null;
        } catch (Throwable thrown) {
            return thrown;
        }
    }
}
