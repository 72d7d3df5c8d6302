package dev.braid.internal.context;

import dev.braid.Propagator;
import dev.braid.TaskCallable;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.text.SafeText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The scoped values and thread-bound state that a {@link StateCapture} took from a caller. Immutable, and used by many threads at once.
 *
 * <p>The state is installed around each call of user code, and the thread's previous state is restored afterward. Scoped values are bound
 * first, so that propagators see them. Installing the state once per thread would not do: one task's changes would reach the next, and a
 * propagator that restores by clearing would leave the thread without state. An {@code InheritableThreadLocal} has the same problem.
 */
public final class CapturedState {

    public static final CapturedState NONE = new CapturedState(null, List.of());

    /** The snapshot taken by one propagator. */
    public record Capture(Propagator source, Propagator.Snapshot snapshot) {}

    /** The scoped values to bind, which include the {@link InheritedPropagation}; null if there are none. */
    private final ScopedValue.@Nullable Carrier bound;

    private final Capture[] parts;
    private final long capturingThread = Thread.currentThread().threadId();

    CapturedState(ScopedValue.@Nullable Carrier bound, List<Capture> parts) {
        this.bound = bound;
        this.parts = parts.toArray(new Capture[0]);
    }

    /** Returns the snapshots in the order in which they are applied. */
    public List<Capture> parts() {
        return Arrays.asList(parts);
    }

    @Nullable Capture partOf(Propagator source) {
        for (Capture part : parts) {
            if (part.source.equals(source)) {
                return part;
            }
        }
        return null;
    }

    /** Returns this state with {@linkplain StateCapture#forChanges changes} applied. They replace it if they cover all its parts. */
    public CapturedState with(CapturedState changes) {
        List<Capture> all = new ArrayList<>(changes.parts.length == parts.length ? List.of() : parts());
        all.addAll(changes.parts());
        return new CapturedState(bound, all);
    }

    /**
     * Calls a task's function with this state installed. A propagator that cannot restore its state is broken for every task, so its
     * exception fails the task instead of being logged.
     *
     * @param lostResults receives the result if a propagator fails after the function has returned
     */
    public <R extends @Nullable Object> R callTask(
            TaskCallable<? extends R, ?> function, @Nullable Consumer<@Nullable Object> lostResults) throws Exception {
        return bound == null
                ? callWith(parts, function, lostResults)
                : bound.<R, Exception>call(() -> callWith(parts, function, lostResults));
    }

    /** Calls user code other than a task's function, such as a key function. Checked exceptions are thrown unchanged. */
    public <R extends @Nullable Object> R call(TaskCallable<? extends R, ?> code) {
        try {
            if (this == NONE) {
                return code.call();
            }
            Capture[] due = partsOutsideTask();
            return bound == null ? callWith(due, code, null) : bound.<R, Exception>call(() -> callWith(due, code, null));
        } catch (Exception e) {
            throw Exceptions.<RuntimeException>sneakyThrow(e);
        }
    }

    /** Like {@link #call}, but only logs a propagator's failure, because cleanup must run regardless. */
    public void runCleanup(TaskCallable<?, ?> action) throws Exception {
        Capture[] due = partsOutsideTask();
        if (bound == null) {
            runLeniently(due, action);
        } else {
            bound.<@Nullable Object, Exception>call(() -> runLeniently(due, action));
        }
    }

    /**
     * Omits a handwritten propagator wherever the thread's state belongs to other code: on the caller's thread, on an application's thread,
     * and where the propagator is already applied. It often restores by clearing, which would take the state from that code.
     */
    private Capture[] partsOutsideTask() {
        for (Capture part : parts) {
            if (Propagation.isHandwritten(part.source)) {
                boolean isForeign = Thread.currentThread().threadId() == capturingThread || CurrentContext.task() == null;
                return partsExcept(isForeign ? Propagation::isHandwritten : InheritedPropagation.current()::hasApplied);
            }
        }
        return parts;
    }

    private Capture[] partsExcept(Predicate<Propagator> omitted) {
        return Arrays.stream(parts).filter(part -> !omitted.test(part.source)).toArray(Capture[]::new);
    }

    private static <R extends @Nullable Object> R callWith(
            Capture[] parts, TaskCallable<? extends R, ?> code, @Nullable Consumer<@Nullable Object> lostResults) throws Exception {
        Propagator.Restore[] restores = new Propagator.Restore[parts.length];
        R result;
        try {
            for (int i = 0; i < parts.length; i++) {
                restores[i] = set(parts[i]);
            }
            result = code.call();
        } catch (Throwable thrown) {
            restoreAll(parts, restores, thrown);
            throw thrown;
        }
        Throwable failure = restoreAll(parts, restores, null);
        if (failure == null) {
            return result;
        }
        if (lostResults != null) {
            lostResults.accept(result);
        }
        throw Exceptions.<Exception>sneakyThrow(failure);
    }

    private static @Nullable Object runLeniently(Capture[] parts, TaskCallable<?, ?> action) throws Exception {
        Propagator.Restore[] restores = new Propagator.Restore[parts.length];
        try {
            for (int i = 0; i < parts.length; i++) {
                try {
                    restores[i] = parts[i].snapshot.set();
                } catch (Throwable thrown) {
                    logCleanupFailure(thrown);
                }
            }
            return action.call();
        } finally {
            logCleanupFailure(restoreAll(parts, restores, null));
        }
    }

    static void logCleanupFailure(@Nullable Throwable thrown) {
        if (thrown != null) {
            BraidLog.log(Level.WARNING, "a propagator failed for a cleanup action", thrown);
        }
    }

    private static Propagator.Restore set(Capture part) {
        try {
            return Objects.requireNonNull(part.snapshot.set(), "set() returned null");
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    "propagator " + SafeText.of(part.source) + " could not set the captured values; the task was not run: "
                            + SafeText.of(e),
                    e);
        }
    }

    /** Restores the parts that were set, in reverse order. Returns the first failure, which is {@code earlier} unless that is null. */
    private static @Nullable Throwable restoreAll(Capture[] parts, Propagator.Restore[] restores, @Nullable Throwable earlier) {
        Throwable first = earlier;
        for (int i = parts.length - 1; i >= 0; i--) {
            try {
                if (restores[i] != null) {
                    restore(parts[i], restores[i]);
                }
            } catch (Throwable thrown) {
                if (first == null) {
                    first = thrown;
                } else {
                    Failures.suppress(first, List.of(thrown));
                }
            }
        }
        return first;
    }

    private static void restore(Capture part, Propagator.Restore restore) {
        try {
            restore.restore();
        } catch (Exception e) {
            throw Exceptions.fanOutException(
                    "propagator " + SafeText.of(part.source) + " could not restore the thread after a task: " + SafeText.of(e), e);
        }
    }
}
