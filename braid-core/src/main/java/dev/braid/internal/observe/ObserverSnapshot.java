package dev.braid.internal.observe;

import dev.braid.Observer;
import dev.braid.Propagator.Restore;
import dev.braid.Propagator.Snapshot;
import dev.braid.TaskCallable;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * The state that a policy's observers captured on one thread, to be installed on other threads. A snapshot is needed because pipeline
 * stages start on threads that lack the state of the pipeline's caller. Immutable, and shared between threads.
 */
public final class ObserverSnapshot {

    public static final ObserverSnapshot NONE = new ObserverSnapshot(new GuardedObserver[0], "", List.of());

    private final GuardedObserver[] observers;
    private final String run;
    private final List<Snapshot> snapshots;

    private ObserverSnapshot(GuardedObserver[] observers, String run, List<Snapshot> snapshots) {
        this.observers = observers;
        this.run = run;
        this.snapshots = snapshots;
    }

    /** Captures each observer's state on the calling thread. */
    public static ObserverSnapshot capture(List<GuardedObserver> all, String run) {
        if (all.isEmpty()) {
            return NONE;
        }
        GuardedObserver[] observers = all.toArray(GuardedObserver[]::new);
        List<Snapshot> snapshots = new ArrayList<>(observers.length);
        ObserverCaller caller = new ObserverCaller(observers, run);
        caller.runWatched(() -> {
            for (int i = 0; i < observers.length; i++) {
                Observer observer = observers[i].observer();
                snapshots.add(caller.query(i, "capture", Snapshot.NOTHING, observer::capture));
            }
        });
        return new ObserverSnapshot(observers, run, List.copyOf(snapshots));
    }

    /** Returns the observers' non-empty snapshots. */
    public List<Snapshot> snapshots() {
        return snapshots.stream().filter(snapshot -> snapshot != Snapshot.NOTHING).toList();
    }

    /** Installs the captured state of the observer at {@code index} for the duration of {@code block}. The block invokes that observer. */
    <V> V callObserver(int index, Callable<V> block) throws Exception {
        if (index >= snapshots.size()) {
            return block.call();
        }
        Restore restore = snapshots.get(index).set();
        try {
            return block.call();
        } finally {
            restore.restore();
        }
    }

    /** Calls the user code in {@code block} with every observer's captured state installed. Exceptions from observers are only logged. */
    public <R extends @Nullable Object> R call(TaskCallable<? extends R, ?> block) throws Exception {
        if (snapshots.isEmpty()) {
            return block.call();
        }
        ObserverCaller caller = new ObserverCaller(observers, run);
        Restore[] restores = new Restore[observers.length];
        caller.runWatched(() -> {
            for (int i = 0; i < restores.length; i++) {
                restores[i] = caller.query(i, "set", Restore.NOTHING, snapshots.get(i)::set);
            }
        });
        try {
            return block.call();
        } finally {
            caller.runWatched(() -> {
                for (int i = restores.length - 1; i >= 0; i--) {
                    caller.callAlways(i, restores[i]::restore);
                }
            });
        }
    }
}
