package dev.braid.spring.internal;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.internal.guard.RunDrain;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** Holds the parent contexts of an application's runs. Each application in a JVM has its own instance. */
public final class ApplicationRuns {

    private static final String REASON = "the application is shutting down";
    private static final int STRIPES = 64;

    /** The root context of all the application's runs. It is replaced when a stopped application restarts. */
    private volatile CancellableContext all = RunDrain.newRoot();

    /** The context for calls made outside requests and jobs. It is {@link #all} until shutdown replaces it with a cancelled context. */
    private volatile Context base = all;

    /**
     * The parent contexts for requests. Each call locks its request's parent twice, so using several parents reduces contention. They are
     * children of {@link #all}, and are replaced on restart.
     */
    private volatile List<Context> stripes = stripesOf(all);

    /** The number of active WebFlux requests. They are not tied to threads, so any Reactor thread may be serving one of them. */
    private final AtomicInteger reactiveRequests = new AtomicInteger();

    /**
     * Returns the parent context for a request on the calling thread. Shutdown cancels this context once the time allowed for requests to
     * finish has elapsed. If the thread already has a context, that context is returned instead. This matters with MockMvc, where the test
     * thread handles the request and may be using virtual time or {@code @InCallerThread}.
     */
    public Context aroundRequests() {
        return Context.currentOr(stripes.get((int) (Thread.currentThread().threadId() % STRIPES)));
    }

    /** Returns the context for callers that have no context of their own. Once shutdown starts, this returns a cancelled context. */
    public Context base() {
        return base;
    }

    /** Like {@link #base()}, but lets requests, tasks and Spring jobs keep starting runs until shutdown cancels all runs. */
    public Context baseForCaller(JobDetector jobs) {
        Context current = base;
        if (!current.isCancelled()) {
            return current;
        }
        // A request or task already has a context, but still needs the base context when it creates an executor.
        boolean hasContext = !Context.currentOr(current).equals(current);
        return hasContext || jobs.isInJob() || (reactiveRequests.get() > 0 && JobDetector.isInReactor()) ? all : current;
    }

    public void onReactiveRequestStarted() {
        reactiveRequests.incrementAndGet();
    }

    public void onReactiveRequestFinished() {
        reactiveRequests.decrementAndGet();
    }

    public void refuseBase() {
        CancellableContext refusing = Context.detached().withCancel();
        refusing.cancel(new CancelledException(REASON));
        base = refusing;
    }

    public void cancel() {
        cancellation().run();
    }

    /** Returns an action that cancels the current runs. Runs that start after the next {@link #reopen} are not affected. */
    public Runnable cancellation() {
        CancellableContext current = all;
        return () -> current.cancel(new CancelledException(REASON));
    }

    /** Returns a drain for the current runs. Called by the thread that stops the application. */
    public RunDrain drain() {
        return new RunDrain(all);
    }

    public void reopen() {
        all = RunDrain.newRoot();
        base = all;
        stripes = stripesOf(all);
    }

    private static List<Context> stripesOf(Context parent) {
        List<Context> children = Stream.<Context>generate(parent::withCancel).limit(STRIPES).toList();
        // A no-op listener keeps each child registered with the parent, so that calls do not have to lock the parent.
        children.forEach(child -> child.onCancel(_ -> {}));
        return children;
    }
}
