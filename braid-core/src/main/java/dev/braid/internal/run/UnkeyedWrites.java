package dev.braid.internal.run;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A set of writes without keys, which can be searched for equal results. Not thread-safe.
 *
 * <p>Results are hashed only when the set is searched, and compared only with the result that is looked for. A call that undoes nothing
 * thus never calls {@code hashCode}, which may load an entity or resolve a host name. A hash map of the results would also take quadratic
 * time to fill with JPA entities, whose hash code is often a constant.
 */
final class UnkeyedWrites {

    private final Set<Write> unhashed = new LinkedHashSet<>();
    private final Map<Integer, Set<Write>> byHash = new HashMap<>();

    boolean isEmpty() {
        return unhashed.isEmpty() && byHash.isEmpty();
    }

    void add(Write write) {
        unhashed.add(write);
    }

    void remove(Write write) {
        if (!unhashed.remove(write)) {
            byHash.computeIfPresent(write.hashOfContent(), (_, bucket) -> bucket.remove(write) && bucket.isEmpty() ? null : bucket);
        }
    }

    void clear() {
        unhashed.clear();
        byHash.clear();
    }

    boolean hasEqual(Write write) {
        return !isEmpty() && !write.hasKey() && equalTo(write).findAny().isPresent();
    }

    List<Write> allEqual(Write write) {
        return isEmpty() || write.hasKey() ? List.of() : equalTo(write).toList();
    }

    private Stream<Write> equalTo(Write write) {
        unhashed.forEach(each -> byHash.computeIfAbsent(each.hashOfContent(), _ -> new LinkedHashSet<>()).add(each));
        unhashed.clear();
        return byHash.getOrDefault(write.hashOfContent(), Set.of()).stream().filter(write::mayBe);
    }
}
