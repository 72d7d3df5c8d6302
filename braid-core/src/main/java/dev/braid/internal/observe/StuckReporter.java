package dev.braid.internal.observe;

import dev.braid.Observer.OfTask;
import dev.braid.internal.crew.UninterruptibleWait;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports a stuck task to observers. The report runs on a separate thread, because an observer may block. The report is never
 * delivered after the task's completion has been reported.
 *
 * <p>Each call adds itself to a list before checking whether the task is still running. The thread that reports the task's completion
 * permanently replaces the list with {@link #ENDED}, and waits for the calls that were in the list. Any later call finds {@link #ENDED} and
 * does nothing. The wait lasts until the observer returns or is disabled by the watchdog. A disabled observer may return at any later time.
 * That observer is not called again, and the thread that was blocked in it finds {@link #ENDED} before calling the next observer. Checking
 * a flag before each call would not be enough, because completion could be reported between the check and the call.
 */
final class StuckReporter {

    private static final Call ENDED = new Call(new GuardedObserver[0], "", null);

    private final GuardedObserver[] observers;
    private final String run;

    /**
     * The head of the list of calls. Each calling thread pushes its own call, and the thread that reports the task's completion replaces
     * the head with {@link #ENDED}.
     */
    private final AtomicReference<@Nullable Call> newest = new AtomicReference<>();

    StuckReporter(GuardedObserver[] observers, String run) {
        this.observers = observers;
        this.run = run;
    }

    private static final class Call extends ObserverCaller {

        private final @Nullable Call previous;

        /** Counted down when the call returns or its observer is disabled. */
        private final CountDownLatch done = new CountDownLatch(1);

        Call(GuardedObserver[] observers, String run, @Nullable Call previous) {
            super(observers, run);
            this.previous = previous;
        }

        @Override
        void calledObserverDisabled() {
            done.countDown();
        }
    }

    /**
     * Delivers {@code event} to each listener. {@code listeners[i]} belongs to observer {@code i}.
     *
     * @param isLate returns whether the task is still running
     */
    void report(BooleanSupplier isLate, OfTask[] listeners, Consumer<OfTask> event) {
        for (int i = 0; i < listeners.length; i++) {
            Call call = begin();
            if (call == null) {
                return;
            }
            int index = i;
            OfTask listener = listeners[i];
            try {
                if (isLate.getAsBoolean()) {
                    call.runWatched(() -> call.callIfEnabled(index, () -> event.accept(listener)));
                }
            } finally {
                call.done.countDown();
            }
        }
    }

    /** Adds a call to the list; returns null if the task has finished. */
    private @Nullable Call begin() {
        while (true) {
            Call last = newest.get();
            if (last == ENDED) {
                return null;
            }
            Call call = new Call(observers, run, last);
            if (newest.compareAndSet(last, call)) {
                return call;
            }
        }
    }

    /** Waits for the calls in progress and prevents later ones. Called when the task has finished. */
    void end() {
        for (Call call = newest.getAndSet(ENDED); call != null; call = call.previous) {
            UninterruptibleWait.await(call.done::await);
        }
    }
}
