package dev.braid.internal.observe;

import dev.braid.internal.host.ContextClassLoader;
import dev.braid.internal.host.InterruptWatchdog;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Calls the observers of one run or task, one call at a time. Exceptions from observers are logged and not rethrown, and the
 * {@link ObserverWatchdog} detects any call that does not return.
 */
public class ObserverCaller {

    // `state` holds the sequence number n of the current call, or IDLE between calls. The calling thread makes the transitions IDLE → n →
    // IDLE. The watchdog makes the transition n → INTERRUPTING, interrupts the thread, and then sets INTERRUPTED, so the interrupt can hit
    // only the intended call. If the calling thread finds that n was replaced, it waits for INTERRUPTED. The wait lasts only a few
    // instructions. The calling thread then clears its interrupt status, unless the status was already set before the watchdog's interrupt.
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

    // These fields describe the current call. The calling thread writes them before it writes `state`, and the watchdog reads them after it
    // reads `state`.
    private long callCount;
    private @Nullable GuardedObserver calledObserver;
    private @Nullable Thread callingThread;

    /**
     * Whether the thread's interrupt status was already set before the watchdog's interrupt. The watchdog writes this field before setting
     * INTERRUPTED, and the thread reads the field after seeing INTERRUPTED.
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

    /** Delivers {@code event} to each target whose observer is enabled. {@code targets[i]} belongs to observer {@code i}. */
    final <O> void callEach(O[] targets, Consumer<? super O> event) {
        for (int i = 0; i < targets.length; i++) {
            O target = targets[i];
            callIfEnabled(i, () -> event.accept(target));
        }
    }

    /** Runs {@code event} unless the observer at {@code index} is disabled. {@code event} makes the actual call to that observer. */
    final void callIfEnabled(int index, Runnable event) {
        if (!observers[index].isDisabled()) {
            callAlways(index, event);
        }
    }

    /**
     * Like {@link #callIfEnabled}, but calls the observer even if it is disabled. A disabled observer must still restore any thread state
     * that it has set.
     */
    final void callAlways(int index, Runnable event) {
        call(index, "", Boolean.TRUE, () -> {
            event.run();
            return Boolean.TRUE;
        });
    }

    /**
     * Returns the result of {@code query}, which calls {@code method} on the observer at {@code index}. Returns {@code otherwise} if the
     * observer throws, returns null or is disabled.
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
            // The spin is short, because the watchdog runs on a platform thread and needs no carrier. To park instead, this thread would
            // have to clear its interrupt status, which the watchdog is reading and setting right now.
            Thread.onSpinWait();
        }
        if (!interruptedBefore) {
            Thread.interrupted();
        }
        state = IDLE;
    }

    /**
     * Runs {@code calls} while this object is registered with the watchdog. Needed for calls that the watchdog cannot find through a run.
     */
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
     * @param reporter the executor on which a blocked observer is reported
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
        blocked.disable(); // must happen before the interrupt lets the call return
        try {
            interruptedBefore = thread.isInterrupted();
            InterruptWatchdog.interrupt(thread);
        } finally {
            state = INTERRUPTED;
        }
        calledObserverDisabled();
        ClassLoader loader = thread.getContextClassLoader();
        // Report last, because the interrupted thread spins until the state is INTERRUPTED.
        reporter.execute(() -> ContextClassLoader.run(loader, () -> blocked.reportBlocked(run, stack)));
    }

    /** Called after the watchdog has disabled the observer whose call is in progress. */
    void calledObserverDisabled() {}
}
