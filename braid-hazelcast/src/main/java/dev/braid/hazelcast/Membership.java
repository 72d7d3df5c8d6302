package dev.braid.hazelcast;

import com.hazelcast.cluster.Member;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A snapshot of a cluster's members, with the names that Braid knows them by. */
record Membership(Set<Member> members, List<String> names, Map<String, Member> byName) {

    static final Membership EMPTY = new Membership(Set.of(), List.of(), Map.of());

    /** Returns a snapshot of {@code current}, which is this one if nothing has changed. A restarted member counts as a change. */
    Membership updatedTo(Set<Member> current) {
        if (members.equals(current)) {
            return this;
        }
        Map<String, Member> named = new LinkedHashMap<>();
        current.forEach(member -> named.put(nameOf(member), member));
        return new Membership(current, List.copyOf(named.keySet()), named);
    }

    static String nameOf(Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }
}
