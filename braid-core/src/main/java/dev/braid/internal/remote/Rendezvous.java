package dev.braid.internal.remote;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;

/**
 * Rendezvous hashing (Thaler and Ravishankar, 1998). All callers choose the same member for a key, and a key moves only when its member
 * leaves or a new member takes it over.
 */
public final class Rendezvous {

    private Rendezvous() {}

    /** Returns the member for {@code key}, or empty if there are no members. */
    public static <M> Optional<M> choose(Object key, Collection<M> members, Function<M, String> name) {
        // Hash an enum constant by name, because Enum.hashCode() differs between JVMs.
        long hash = (long) (key instanceof Enum<?> constant ? constant.name() : key).hashCode() << 32;
        return members.stream().max(Comparator.comparingLong(member -> new SplittableRandom(hash + name.apply(member).hashCode()).nextLong()));
    }
}
