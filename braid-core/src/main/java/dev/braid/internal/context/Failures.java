package dev.braid.internal.context;

import dev.braid.internal.host.BraidLog;
import dev.braid.internal.text.SafeText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Collects all but the first of a run's failures, and adds them as suppressed exceptions to the exception that the run throws. */
public final class Failures {

    /**
     * The maximum number of suppressed exceptions per exception. Suppressed exceptions that were already present count toward this limit.
     */
    public static final int MAX_SUPPRESSED = 16;

    static final int MAX_VISITED = 10_000;

    /**
     * A copy-on-write list, replaced under the lock. The list is initially null, because most runs have no failures and should neither
     * allocate nor lock.
     */
    private volatile @Nullable List<Throwable> laterFailures;

    /** Adds a failure unless it is already present; returns false if the maximum of {@value #MAX_SUPPRESSED} has been reached. */
    public synchronized boolean add(Throwable failure) {
        if (all().size() == MAX_SUPPRESSED) {
            return false;
        }
        if (!has(failure)) {
            List<Throwable> more = new ArrayList<>(all());
            more.add(failure);
            laterFailures = List.copyOf(more);
        }
        return true;
    }

    public boolean has(Throwable failure) {
        for (Throwable known : all()) {
            if (known == failure) {
                return true;
            }
        }
        return false;
    }

    public List<Throwable> all() {
        return Objects.requireNonNullElse(laterFailures, List.of());
    }

    /**
     * Adds {@code others} to {@code thrown} as suppressed exceptions. Skips duplicates and cycles, and stops at {@value #MAX_SUPPRESSED} in
     * total, so that an exception instance that is thrown repeatedly does not keep growing. If memory runs out, the rest are omitted, so
     * that {@code thrown} still reaches the caller.
     *
     * @return the exceptions that did not fit in {@code thrown}
     */
    public static List<Throwable> suppress(Throwable thrown, List<? extends Throwable> others) {
        List<Throwable> leftOut = List.of();
        try {
            leftOut = suppressAll(thrown, others);
        } catch (OutOfMemoryError full) {
            // The remaining exceptions are omitted.
        }
        return leftOut;
    }

    private static List<Throwable> suppressAll(Throwable thrown, List<? extends Throwable> others) {
        List<Throwable> leftOut = new ArrayList<>(0);
        for (Throwable other : others) {
            if (!reaches(thrown, other) && !reaches(other, thrown) && !trySuppress(thrown, other)) {
                leftOut.add(other);
            }
        }
        return leftOut;
    }

    /**
     * Adds {@code other} as a suppressed exception if possible. Calls no overridable method while holding the monitor of {@code thrown},
     * because unrelated runs that throw the same instance share that monitor.
     */
    private static boolean trySuppress(Throwable thrown, Throwable other) {
        Portable.onSuppressing(thrown, other);
        synchronized (thrown) { // the monitor that addSuppressed itself takes
            Throwable[] before = thrown.getSuppressed();
            for (Throwable known : before) {
                if (known == other) {
                    return true;
                }
            }
            if (before.length < MAX_SUPPRESSED) {
                thrown.addSuppressed(other);
            }
            return thrown.getSuppressed().length > before.length; // also false if suppression is disabled
        }
    }

    /** Returns whether {@code to} is the same as {@code from}, or is reachable from it through causes and suppressed exceptions. */
    private static boolean reaches(Throwable from, Throwable to) {
        if (SafeText.cause(from) == null && from.getSuppressed().length == 0) {
            return from == to;
        }
        Set<Throwable> reached = reachable(from, null);
        return reached.contains(to) || reached.size() > MAX_VISITED; // a graph that is too large to search counts as a cycle
    }

    /**
     * Returns whether {@code thrown}, or any of its causes and suppressed exceptions, is an {@link Error}. The search skips {@code except}.
     */
    public static boolean holdsError(Throwable thrown, @Nullable Throwable except) {
        return reachable(thrown, except).stream().anyMatch(Error.class::isInstance);
    }

    /**
     * Logs each exception in {@code thrown} that {@linkplain #holdsError contains an error}. Used when the call throws no exception that
     * could carry the errors as suppressed exceptions.
     */
    public static void logErrors(String run, List<Throwable> thrown, @Nullable Throwable except) {
        for (Throwable each : thrown) {
            if (holdsError(each, except)) {
                BraidLog.log(Level.WARNING, run + ": a cancelled task threw an error that the call cannot propagate", each);
            }
        }
    }

    /**
     * Returns {@code from} and all exceptions reachable through causes and suppressed exceptions. The search skips {@code except}. It stops
     * after {@value #MAX_VISITED} exceptions, because a {@code getCause()} that creates a new exception on each call forms an infinite
     * chain.
     */
    public static Set<Throwable> reachable(Throwable from, @Nullable Throwable except) {
        Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>(4));
        List<Throwable> open = new ArrayList<>(4);
        open.add(from);
        while (!open.isEmpty() && visited.size() <= MAX_VISITED) {
            Throwable next = open.removeLast();
            if (next != except && visited.add(next)) {
                Throwable cause = SafeText.cause(next);
                if (cause != null) {
                    open.add(cause);
                }
                Collections.addAll(open, next.getSuppressed());
            }
        }
        return visited;
    }
}
