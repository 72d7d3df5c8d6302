package dev.braid.internal.remote;

import dev.braid.internal.wire.Need;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The policy options that apply only on a cluster.
 *
 * @param scopedValues suppliers of the scoped values that are propagated to tasks
 * @param sharedLimit the permit that each task must hold; null if none
 * @param affinity returns an element's key, so that the task can run on the key's owner; null if there is no affinity
 * @param joinTimeoutNanos how long to wait for a cancelled task to finish; negative to wait until the task finishes or its member is lost
 */
public record RemoteOptions(
        List<Supplier<? extends ScopedValue<?>>> scopedValues,
        Requirements requirements,
        @Nullable Need sharedLimit,
        @Nullable Function<Object, ? extends @Nullable Object> affinity,
        long joinTimeoutNanos) {

    public static final RemoteOptions NONE = new RemoteOptions(List.of(), Requirements.NONE, null, null, -1);

    public RemoteOptions withScopedValue(Supplier<? extends ScopedValue<?>> key) {
        return new RemoteOptions(append(scopedValues, key), requirements, sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withTag(String tag) {
        return new RemoteOptions(scopedValues, requirements.withTag(tag), sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withResource(String name, long amount) {
        return new RemoteOptions(scopedValues, requirements.withResource(name, amount), sharedLimit, affinity, joinTimeoutNanos);
    }

    public RemoteOptions withSharedLimit(String name, int limit) {
        return new RemoteOptions(scopedValues, requirements, Need.permitOf(name, limit), affinity, joinTimeoutNanos);
    }

    public RemoteOptions withAffinity(Function<Object, ? extends @Nullable Object> key) {
        return new RemoteOptions(scopedValues, requirements, sharedLimit, key, joinTimeoutNanos);
    }

    public RemoteOptions withJoinTimeout(long nanos) {
        return new RemoteOptions(scopedValues, requirements, sharedLimit, affinity, nanos);
    }

    private static <E> List<E> append(List<E> list, E element) {
        return Stream.concat(list.stream(), Stream.of(element)).toList();
    }

    /** Returns the maximum number of a run's tasks that can be on members at the same time. */
    long maxTasks() {
        return sharedLimit == null ? Long.MAX_VALUE : sharedLimit.total();
    }

    /** Returns the names of the resources and the shared limit that a task holds. */
    List<String> held() {
        List<String> names = new ArrayList<>(requirements.resourceNames());
        if (sharedLimit != null) {
            names.add(sharedLimit.name());
        }
        return names;
    }
}
