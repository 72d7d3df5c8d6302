package dev.braid.internal.observe;

import dev.braid.Observer;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.text.SafeText;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Wraps an observer that was added to a policy. Only the observer's first failure is logged, no matter how many runs use the observer. An
 * observer that blocks is permanently disabled.
 */
public final class GuardedObserver {

    private final Observer observer;
    private final boolean recorder;
    private final AtomicBoolean reported = new AtomicBoolean();

    /** Whether the observer must no longer be called; set by the watchdog, read before each call. */
    private volatile boolean disabled;

    public GuardedObserver(Observer observer) {
        this(observer, false);
    }

    private GuardedObserver(Observer observer, boolean recorder) {
        this.observer = observer;
        this.recorder = recorder;
    }

    /** Wraps the built-in Flight Recorder observer, which is not added by users and installs no state on task threads. */
    static GuardedObserver recorder(Observer observer) {
        return new GuardedObserver(observer, true);
    }

    /** Returns whether {@code other} wraps the same observer. */
    public boolean hasSameObserver(GuardedObserver other) {
        return observer == other.observer;
    }

    boolean isRecorder() {
        return recorder;
    }

    Observer observer() {
        return observer;
    }

    boolean isDisabled() {
        return disabled;
    }

    void disable() {
        disabled = true;
    }

    /** Returns the observer's error type for {@code failure}; empty if the observer is disabled or fails. */
    Optional<String> errorType(String run, Throwable failure) {
        try {
            return disabled ? Optional.empty() : Objects.requireNonNull(observer.errorType(failure), "errorType returned null");
        } catch (Throwable thrown) { // otherwise the observer that requested the error type would lose its event
            reportFailure(run, thrown);
            return Optional.empty();
        }
    }

    void reportFailure(String run, Throwable thrown) {
        report(run, "failed; the run continues, and later failures of this observer are not logged", thrown);
    }

    void reportNull(String run, String method) {
        report(run, "returned null from " + method + "; the run continues, and later failures of this observer are not logged", null);
    }

    void reportBlocked(String run, StackTraceElement[] stack) {
        Throwable place = new Throwable("the observer is blocked here");
        place.setStackTrace(stack);
        long seconds = ObserverWatchdog.PERIOD.toSeconds();
        report(run, "has not returned from a call for " + seconds + " s; it is being interrupted and will not be called again", place);
    }

    private void report(String run, String problem, @Nullable Throwable thrown) {
        if (reported.compareAndSet(false, true)) {
            BraidLog.log(Level.WARNING, "observer " + this + " of " + run + " " + problem, thrown);
        }
    }

    @Override
    public String toString() {
        return SafeText.of(observer);
    }
}
