package dev.braid.verification.chaos;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A 30-second schedule of faults, generated from a seed. The same seed also determines the calls that the nodes make. */
record History(long seed, List<Fault> faults) {

    static final long MILLIS = 30_000;

    /** No fault starts before this time, so that every history also tests the guarantees that hold only in a healthy cluster. */
    private static final long FIRST_FAULT_MILLIS = 2_000;

    /** Longer than the 20 s after which Hazelcast expels a silent member. */
    private static final long MAX_FAULT_MILLIS = 26_000;

    private static final int MAX_FAULTS = 5;

    /** One in this many histories has a poison task. Such a history has no other faults, because the task kills every member. */
    private static final int POISONED = 10;

    static History of(long seed) {
        var random = new SplittableRandom(seed);
        if (random.nextInt(POISONED) == 0) {
            String caller = pick(Node.CLIENTS, random);
            return new History(seed, List.of(new Fault(Fault.Kind.POISON, caller, caller, FIRST_FAULT_MILLIS, MILLIS)));
        }
        List<Fault> faults = new ArrayList<>();
        for (int left = random.nextInt(1, MAX_FAULTS + 1); left > 0; left--) {
            Fault next = draw(random);
            if (faults.stream().noneMatch(next::collidesWith)) {
                faults.add(next);
            }
        }
        faults.sort(Comparator.comparingLong(Fault::from));
        return new History(seed, faults);
    }

    private static Fault draw(RandomGenerator random) {
        Fault.Kind kind = pick(Stream.of(Fault.Kind.values()).filter(any -> any != Fault.Kind.POISON).toList(), random);
        String node = switch (kind) {
            case RESTART, SPLIT_MEMBERS, FULL_HEAP, FULL_DISK -> pick(Node.MEMBERS, random);
            case SPLIT_CALLER -> pick(Node.CLIENTS, random);
            default -> pick(Node.ALL, random);
        };
        String other = kind == Fault.Kind.BROKEN_LINK ? pick(Node.MEMBERS.stream().filter(member -> !member.equals(node)).toList(), random) : node;
        long length = switch (kind) {
            case KILL, RESTART, FULL_HEAP -> random.nextLong(500, 4_000);
            default -> random.nextLong(1_000, MAX_FAULT_MILLIS);
        };
        long from = random.nextLong(FIRST_FAULT_MILLIS, MILLIS - length);
        return new Fault(kind, node, other, from, from + length);
    }

    static <E> E pick(List<E> choices, RandomGenerator random) {
        return choices.get(random.nextInt(choices.size()));
    }

    @Override
    public String toString() {
        return "seed " + seed + faults.stream().map(fault -> "\n  " + fault).collect(Collectors.joining());
    }
}
