package dev.braid.internal.remote;

import dev.braid.internal.context.Exceptions;
import dev.braid.internal.crew.KeyedSource.KeyedTask;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.observe.ObserverSnapshot;
import dev.braid.internal.plan.KeyLimit;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.TaskWorker;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Finds the members that own the keys of a run's elements. Lookups run user code and may block. */
final class Affinity {

    /** An element's key and the member that owns the key. Equality compares only the owner, because tasks are deferred per owner. */
    private record OwnedKey(@Nullable Object key, @Nullable String owner) {

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof OwnedKey that && Objects.equals(owner, that.owner);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(owner);
        }
    }

    private final RemoteRun run;

    Affinity(RemoteRun run) {
        this.run = run;
    }

    /**
     * Returns the per-key limit that defers tasks while the owner of their key is at capacity. The key function runs with the same
     * observer state that it would have in an attempt.
     */
    KeyLimit limitPerOwner(RunPlan plan) {
        ObserverSnapshot state = plan.captureObservers();
        return new KeyLimit.PerMember(element -> tryLookUp(element, state), key -> limitOf((OwnedKey) key));
    }

    /** Returns the owner of a task's key; null if there is none. The key is normally known already, but its owner may have changed. */
    @Nullable String ownerOf(TaskWorker task, Object element) {
        return ownerOfKey(task.task() instanceof KeyedTask keyed && keyed.key() instanceof OwnedKey known ? known.key : keyOf(element));
    }

    private @Nullable OwnedKey tryLookUp(Object element, ObserverSnapshot state) {
        try {
            Object key = state.<@Nullable Object>call(() -> keyOf(element));
            return new OwnedKey(key, ownerOfKey(key));
        } catch (RuntimeException _) {
            return null; // Each attempt then recomputes the key, so the exception is thrown inside the attempt and can be retried.
        } catch (Exception e) {
            throw Exceptions.<RuntimeException>sneakyThrow(e);
        }
    }

    private int limitOf(OwnedKey key) {
        return key.owner == null ? Integer.MAX_VALUE : run.cluster().capacityOf(key.owner, run);
    }

    private @Nullable Object keyOf(Object element) {
        Function<Object, ? extends @Nullable Object> key = run.options.affinity();
        try {
            return key == null ? null : key.apply(element);
        } catch (ClassCastException e) {
            BraidLog.warnOnce(Objects.requireNonNull(key), "the key function of withAffinity does not accept the element's type", e);
            throw e;
        }
    }

    private @Nullable String ownerOfKey(@Nullable Object key) {
        return key == null ? null : run.cluster().ownerOf(key);
    }
}
