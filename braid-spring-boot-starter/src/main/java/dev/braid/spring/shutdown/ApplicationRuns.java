package dev.braid.spring.shutdown;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.RunInfo;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** The contexts of all runs of one application. Another application in the same JVM has its own. */
public final class ApplicationRuns {

    private static final String REASON = "the application is shutting down";
    private static final int STRIPES = 64;

    /** Around everything; replaced when a stopped application starts again. */
    private volatile CancellableContext all = Context.detached().withCancel();

    /** For calls from outside requests and jobs: {@link #all} or, from the beginning of the shutdown, a cancelled context. */
    private volatile Context base = all;

    /** Children of {@link #all}, replaced with it. Each call locks its request's parent twice, so requests are spread over several. */
    private volatile List<Context> stripes = stripesOf(all);

    /** Counts active WebFlux requests. They have no thread of their own, so any of Reactor's may be working for one. */
    private final AtomicInteger reactiveRequests = new AtomicInteger();

    /**
     * Returns the context around requests that the calling thread handles. Shutdown cancels it when the time of all requests is over. A
     * thread that has a context already keeps that: with MockMvc, the thread of the test handles the request, perhaps in virtual time or with
     * all tasks in the caller's thread.
     */
    public Context aroundRequests() {
        return Context.currentOr(stripes.get((int) (Thread.currentThread().threadId() % STRIPES)));
    }

    /** Returns the context for calls from code that is in none. It is cancelled from the beginning of the shutdown. */
    Context base() {
        return base;
    }

    /** As {@link #base()}, but requests, tasks and Spring's jobs are not refused before the cancellation. */
    Context baseForCaller(JobDetector jobs) {
        Context current = base;
        if (!current.isCancelled()) {
            return current;
        }
        boolean hasContext = !Context.currentOr(current).equals(current); // such code asks for the base when it creates an executor
        return hasContext || jobs.isInJob() || (reactiveRequests.get() > 0 && JobDetector.isInReactor()) ? all : current;
    }

    void onReactiveRequestStarted() {
        reactiveRequests.incrementAndGet();
    }

    void onReactiveRequestFinished() {
        reactiveRequests.decrementAndGet();
    }

    void refuseBase() {
        CancellableContext refusing = Context.detached().withCancel();
        refusing.cancel(new CancelledException(REASON));
        base = refusing;
    }

    void cancel() {
        cancellation().run();
    }

    /** Returns an action that cancels the current runs. It does not affect those that start after a later {@link #reopen}. */
    Runnable cancellation() {
        CancellableContext current = all;
        return () -> current.cancel(new CancelledException(REASON));
    }

    /** Waits until all runs have ended; returns those that are left after {@code timeout}. */
    List<RunInfo> join(Duration timeout) throws InterruptedException {
        return FanOut.joinRuns(all, timeout);
    }

    void reopen() {
        all = Context.detached().withCancel();
        base = all;
        stripes = stripesOf(all);
    }

    private static List<Context> stripesOf(Context parent) {
        List<Context> children = Stream.<Context>generate(parent::withCancel).limit(STRIPES).toList();
        children.forEach(child -> child.onCancel(_ -> {})); // a listener keeps the child linked, so that calls need not lock the parent
        return children;
    }
}
