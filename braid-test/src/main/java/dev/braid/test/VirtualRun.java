package dev.braid.test;

import dev.braid.TaskCallable;
import dev.braid.internal.host.InterruptWatchdog;
import dev.braid.test.internal.Exceptions;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Runs one block in virtual time on a new host, and checks that it leaks no threads or timers. */
final class VirtualRun<R extends @Nullable Object, X extends Exception> {

    /** The number of thread switches after which a run is assumed never to finish. Reaching this limit takes a few seconds. */
    private static final long MAX_STEPS = 20_000_000;

    private final long seed;
    private final TaskCallable<? extends R, X> block;
    private final VirtualTimeHost host;
    private final Thread caller;

    // These fields are written by the block's thread or the carrier thread, and read after the carrier thread has terminated.
    private boolean ended;
    private boolean interrupted;
    private boolean withinMaxSteps;
    private @Nullable R result;
    private @Nullable Throwable thrown;
    private @Nullable Throwable hostFailure;

    VirtualRun(long seed, TaskCallable<? extends R, X> block) {
        this.seed = seed;
        this.block = block;
        this.host = new VirtualTimeHost(seed);
        this.caller = host.caller(this::callBlock);
        caller.setContextClassLoader(Thread.currentThread().getContextClassLoader());
    }

    /** Runs the block until no thread is runnable, and then returns its result or throws its failure. */
    @SuppressWarnings("NullAway") // the result is null only if R is nullable
    R call() throws X, InterruptedException {
        runHost();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        List<AssertionError> problems = problems();
        Throwable failure = thrown;
        if (withinMaxSteps) { // threads that exceeded the step limit would spin forever if they were allowed to continue
            host.retire();
        }
        if (failure == null && !problems.isEmpty()) {
            failure = problems.removeFirst();
        }
        if (failure != null) {
            problems.forEach(failure::addSuppressed);
            SeedNote.attach(failure, new Schedule(seed), host.timedWait());
            throw Exceptions.<RuntimeException>sneakyThrow(failure);
        }
        return result;
    }

    private void callBlock() {
        try {
            result = block.call();
        } catch (Throwable t) {
            thrown = t;
        }
        interrupted = Thread.interrupted();
        ended = true;
    }

    /** Runs the host on a new platform thread, so that an interrupt of the calling thread reaches the block but not the scheduler. */
    private void runHost() {
        Thread carrier = Thread.ofPlatform()
                .daemon()
                .inheritInheritableThreadLocals(false)
                .name("virtual-time")
                .unstarted(this::runThreads);
        if (Thread.interrupted()) {
            caller.interrupt();
        }
        carrier.start();
        while (true) {
            try {
                carrier.join();
                return;
            } catch (InterruptedException e) {
                InterruptWatchdog.interrupt(caller);
            }
        }
    }

    private void runThreads() {
        try {
            withinMaxSteps = host.run(caller, MAX_STEPS);
        } catch (Throwable t) {
            hostFailure = t;
        }
    }

    private List<AssertionError> problems() {
        List<AssertionError> problems = new ArrayList<>();
        if (hostFailure != null) {
            problems.add(new AssertionError("virtual time failed", hostFailure));
        } else if (!withinMaxSteps) {
            problems.add(errorAtCall("the block did not finish within " + MAX_STEPS + " thread switches; at "
                    + Texts.time(elapsed()) + " these threads are still alive:\n" + host.stacks()));
        } else if (!ended) {
            problems.add(errorAtCall("deadlock: no thread can run and no timer is pending; at " + Texts.time(elapsed())
                    + " these threads are waiting:\n" + host.stacks()
                    + "\nWaiting for something outside virtual time, such as a socket or a thread that the test started, also looks like"
                    + " a deadlock. Only threads created by Braid or VirtualTime.threads() run in virtual time, and executors and contexts"
                    + " do so only if they were created in virtual time."));
        } else {
            addLeaks(problems);
        }
        host.uncaught().forEach(escaped -> problems.add(new AssertionError("one of Braid's background actions failed", escaped)));
        return problems;
    }

    private void addLeaks(List<AssertionError> problems) {
        int threads = host.busyThreads().size();
        if (threads > 0) {
            problems.add(errorAtCall(Texts.count(threads, "thread") + " leaked, still waiting after the block finished:\n" + host.stacks()));
        }
        int timers = host.pendingTimers();
        if (timers > 0) {
            problems.add(errorAtCall(Texts.count(timers, "timer") + " leaked, still pending after the block finished;"
                    + " look for an unclosed stream, or an onCancel registration on a context with a deadline"));
        }
    }

    private Duration elapsed() {
        return host.elapsed();
    }

    /** Returns an error whose stack trace starts at the caller of this class. */
    private static AssertionError errorAtCall(String message) {
        var error = new AssertionError("virtual time: " + message);
        StackTraceElement[] stack = error.getStackTrace();
        String own = VirtualRun.class.getName();
        error.setStackTrace(Arrays.stream(stack)
                .dropWhile(frame -> frame.getClassName().equals(own))
                .toArray(StackTraceElement[]::new));
        return error;
    }
}
