package dev.braid.internal.observe;

import dev.braid.internal.host.ContextClassLoader;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the observers of one run or task, one call at a time. Their exceptions are logged and not rethrown, and the
 * {@link ObserverWatchdog} finds a call that does not return.
 */
public class ObserverCaller {

    // `state` is the number of the current call, IDLE between calls. The calling thread moves it IDLE → n → IDLE, the watchdog
    // n → INTERRUPTING → INTERRUPTED, with the interrupt in between; so the interrupt hits the call that was meant, or none. A calling
    // thread that finds its number replaced waits for INTERRUPTED, which is a few instructions away, and clears the interrupt, unless the
    // thread had been interrupted before.
    private static final long IDLE = 0;
    private static final long INTERRUPTING = -1;
    private static final long INTERRUPTED = -2;
    private static final VarHandle STATE;

    static {
        try {
            STATE = MethodHandles.lookup().findVarHandle(ObserverCaller.class, "state", long.class);
        } catch (ReflectiveOperationException e) {
            throw new ExceptionInInitializerError(e);
        }
    }

    private final GuardedObserver[] observers;
    private final String run;

    private volatile long state;

    // The current call; written by its thread before the state, read by the watchdog after it.
    private long callCount;
    private @Nullable GuardedObserver calledObserver;
    private @Nullable Thread callingThread;

    /**
     * Whether the thread was interrupted before the watchdog did it; written by the watchdog before INTERRUPTED, read by the thread after
     * it.
     */
    private boolean interruptedBefore;

    // The state and the call's progress at the watchdog's last check; used by the watchdog only.
    private long lastState;
    private long lastProgress;

    ObserverCaller(GuardedObserver[] observers, String run) {
        this.observers = observers;
        this.run = run;
    }

    final GuardedObserver[] observers() {
        return observers;
    }

    /** Calls each of {@code targets}, which belong to the observers in their order, unless its observer is disabled. */
    final <O> void callEach(O[] targets, Consumer<? super O> event) {
        for (int i = 0; i < targets.length; i++) {
            O target = targets[i];
            callIfEnabled(i, () -> event.accept(target));
        }
    }

    /** Runs {@code event}, which calls the observer at {@code index}, unless that is disabled. */
    final void callIfEnabled(int index, Runnable event) {
        if (!observers[index].isDisabled()) {
            callAlways(index, event);
        }
    }

    /** As {@link #callIfEnabled}, but also for a disabled observer, which must restore the thread state that it has set. */
    final void callAlways(int index, Runnable event) {
        call(index, "", Boolean.TRUE, () -> {
            event.run();
            return Boolean.TRUE;
        });
    }

    /**
     * Returns the result of {@code query}, which calls {@code method} of the observer at {@code index}; or {@code otherwise} if that
     * throws, returns null or is disabled.
     */
    final <V> V query(int index, String method, V otherwise, Callable<? extends @Nullable V> query) {
        return observers[index].isDisabled() ? otherwise : call(index, method, otherwise, query);
    }

    private <V> V call(int index, String method, V otherwise, Callable<? extends @Nullable V> query) {
        GuardedObserver observer = observers[index];
        long number = begin(observer);
        try {
            V result = query.call();
            if (result == null) {
                observer.reportNull(run, method);
                return otherwise;
            }
            return result;
        } catch (Throwable t) {
            observer.reportFailure(run, t);
            return otherwise;
        } finally {
            end(number);
        }
    }

    private long begin(GuardedObserver observer) {
        long number = ++callCount;
        calledObserver = observer;
        callingThread = Thread.currentThread();
        STATE.setRelease(this, number);
        return number;
    }

    private void end(long number) {
        if (STATE.compareAndSet(this, number, IDLE)) {
            return;
        }
        while (state != INTERRUPTED) {
            // Ends soon: the watchdog has a platform thread, which needs no carrier. To park, this thread would have to clear its interrupt
            // flag, which the watchdog reads and sets at this moment.
            Thread.onSpinWait();
        }
        if (!interruptedBefore) {
            Thread.interrupted();
        }
        state = IDLE;
    }

    /** Lets the watchdog check this caller while {@code calls} runs. For calls that it does not find through their run. */
    final void runWatched(Runnable calls) {
        ObserverWatchdog.INSTANCE.add(this);
        try {
            calls.run();
        } finally {
            ObserverWatchdog.INSTANCE.remove(this);
        }
    }

    /**
     * Disables and interrupts the observer if its call has made no progress since the last check. Called by the watchdog.
     *
     * @param reporter runs the report of a blocked observer
     */
    void check(Executor reporter) {
        long current = state;
        long last = lastState;
        lastState = current;
        GuardedObserver blocked = calledObserver;
        Thread thread = callingThread;
        if (current <= IDLE || blocked == null || thread == null) {
            return;
        }
        long earlierProgress = lastProgress;
        lastProgress = ObserverWatchdog.progressOf(thread);
        if (current != last || lastProgress != earlierProgress) {
            return;
        }
        StackTraceElement[] stack = thread.getStackTrace();
        if (!STATE.compareAndSet(this, current, INTERRUPTING)) {
            return;
        }
        blocked.disable(); // before the call can return
        try {
            interruptedBefore = thread.isInterrupted();
            thread.interrupt();
        } finally {
            state = INTERRUPTED;
        }
        calledObserverDisabled();
        ClassLoader loader = thread.getContextClassLoader();
        // Last, because the thread waits for the state.
        reporter.execute(() -> ContextClassLoader.run(loader, () -> blocked.reportBlocked(run, stack)));
    }

    /** Called after the watchdog has disabled the observer whose call is in progress. */
    void calledObserverDisabled() {}
}
