package dev.braid.internal.context;

import dev.braid.CancelledException;
import dev.braid.internal.text.SafeText;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The elements that one call took from its input but never started, on their way to {@link dev.braid.FanOut#unstarted}. Instances are
 * compared by identity, because the exceptions of a nested call and of the calls around it may carry the same one.
 *
 * <p>A {@link FailureNote} in the call's exception carries the elements. That is impossible if the exception allows no suppression, and
 * unsafe if unrelated calls share it, as with a constant. The elements are then left on the caller's thread, whose {@code catch} block is
 * about to ask for them.
 */
public final class UnstartedElements {

    /** The elements of the thread's last call whose exception could not carry them. */
    private static final ThreadLocal<@Nullable Stray> STRAY = new ThreadLocal<>();

    private record Stray(WeakReference<Throwable> thrown, ContextLineage call, List<UnstartedElements> calls) {}

    /** What a note carries. If its exception turns out to be shared, only the thread that made the call may still see the elements. */
    record Cargo(List<UnstartedElements> calls, long callerId, boolean isShared) {

        Cargo shared() {
            return new Cargo(calls, callerId, true);
        }

        Cargo plus(Cargo earlier) {
            return new Cargo(Stream.concat(calls.stream(), earlier.calls.stream()).distinct().toList(), callerId, isShared);
        }

        boolean isVisible() {
            return !isShared || callerId == Thread.currentThread().threadId();
        }
    }

    private final List<Object> elements;

    public UnstartedElements(List<Object> elements) {
        this.elements = elements;
    }

    /**
     * Attaches {@code all} to the exception that {@code call} is about to throw, and adds a note with the number of elements. Called on the
     * caller's thread, even if there are no elements, because the exception may still have an earlier call's elements.
     */
    public static void attach(Throwable thrown, ContextNode call, String run, List<UnstartedElements> all) {
        if (all.isEmpty()) {
            if (strayOf(thrown) != null || hasSharedCargo(thrown)) {
                STRAY.set(new Stray(new WeakReference<>(thrown), call.lineage(), List.of()));
            }
            return;
        }
        Set<UnstartedElements> counted = find(thrown, null);
        long count = all.stream().filter(each -> !counted.contains(each)).mapToLong(each -> each.elements.size()).sum();
        if (count > 0) {
            String rest = " that it did not start; get them from FanOut.unstarted(exception), or use handlingUnstarted";
            FailureNote.addRemark(thrown, call, new FailureNote.Text(
                    run + " took " + count + (count == 1 ? " element" : " elements") + rest, run + " took elements" + rest));
        }
        var cargo = new Cargo(all, Thread.currentThread().threadId(), false);
        if (strayOf(thrown) != null || !FailureNote.tryLoad(thrown, call, cargo)) {
            STRAY.set(new Stray(new WeakReference<>(thrown), call.lineage(), all));
        }
    }

    /** Attaches the elements of a nested call's exception to the exception that {@code call} reports in its place. Never throws. */
    public static void forward(Throwable nested, Throwable replacement, ContextNode call, String run) {
        forward(nested, call, replacement, call, run);
    }

    /** Attaches the elements of a call's exception to a wrapper that the caller is about to throw, and returns the wrapper. */
    public static <X extends Throwable> X forward(Throwable ofCall, X wrapper) {
        forward(ofCall, null, wrapper, CurrentContext.ownerNode(), "the call");
        return wrapper;
    }

    private static void forward(Throwable nested, @Nullable ContextNode within, Throwable replacement, ContextNode call, String run) {
        try {
            Set<UnstartedElements> found = CancellationReports.isPlainInterrupt(nested) ? Set.of() : find(nested, within);
            if (!found.isEmpty()) {
                attach(replacement, call, run, List.copyOf(found));
            }
        } catch (Throwable _) {
            // The elements are omitted if memory is exhausted.
        }
    }

    private static boolean hasSharedCargo(Throwable thrown) {
        List<Cargo> all = FailureNote.cargoOf(thrown, null);
        return !all.isEmpty() && all.stream().anyMatch(Cargo::isShared);
    }

    /** Returns the elements that {@code thrown} carries for calls nested in {@code call}. Called on the thread that has caught it. */
    public static List<UnstartedElements> ofCallsWithin(ContextNode call, Throwable thrown) {
        return List.copyOf(find(thrown, call));
    }

    /** Implements {@link dev.braid.FanOut#unstarted}. */
    public static List<Object> in(Throwable thrown) {
        return find(thrown, null).stream().flatMap(call -> call.elements.stream()).toList();
    }

    /** Searches the whole exception, except for the cause of a cancellation, which is some other call's failure. */
    private static Set<UnstartedElements> find(Throwable thrown, @Nullable ContextNode within) {
        Set<UnstartedElements> found = new LinkedHashSet<>();
        Set<Throwable> visited = Collections.newSetFromMap(new IdentityHashMap<>(4));
        List<Throwable> all = new ArrayList<>(List.of(thrown));
        for (int i = 0; i < all.size() && i < Failures.MAX_VISITED; i++) {
            Throwable next = all.get(i);
            if (!visited.add(next)) {
                continue;
            }
            Stray stray = strayOf(next);
            if (stray != null) {
                found.addAll(within == null || stray.call.isWithin(within.lineage()) ? stray.calls : List.of());
            } else {
                for (Cargo cargo : FailureNote.cargoOf(next, within)) {
                    found.addAll(within != null || cargo.isVisible() ? cargo.calls : List.of());
                }
            }
            Throwable cause = next instanceof CancelledException ? null : SafeText.cause(next);
            if (cause != null) {
                all.add(cause);
            }
            Collections.addAll(all, next.getSuppressed());
        }
        return found;
    }

    private static @Nullable Stray strayOf(Throwable thrown) {
        Stray stray = STRAY.get();
        return stray != null && stray.thrown.refersTo(thrown) ? stray : null;
    }
}
