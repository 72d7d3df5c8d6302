package dev.braid.internal.run;

import java.util.HashSet;
import java.util.Set;

/**
 * The cluster members on which a task's attempts have failed.
 *
 * @param failedAt when the last of these attempts finished
 */
public record TriedMembers(Set<String> names, long failedAt) {

    static final TriedMembers NONE = new TriedMembers(Set.of(), 0);

    TriedMembers with(String member, long now) {
        Set<String> all = new HashSet<>(names);
        all.add(member);
        return new TriedMembers(all, now);
    }
}
