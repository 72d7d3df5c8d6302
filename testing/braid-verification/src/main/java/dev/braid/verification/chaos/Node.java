package dev.braid.verification.chaos;

import dev.braid.Context;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.internal.host.Host;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The callers of one process. Each member is a caller too, as the replicas of a service are; the clients have the other seven.
 *
 * @param engines one for each caller
 * @param outsiders one for each additional caller that lacks the cluster's secret
 */
record Node(Machine machine, List<? extends Engine> engines, List<? extends Engine> outsiders) {

    static final List<String> MEMBERS = List.of("a", "b", "c");
    static final List<String> CLIENTS = List.of("x", "y");
    static final List<String> ALL = Stream.concat(MEMBERS.stream(), CLIENTS.stream()).toList();

    /** The member with another version of the classes. */
    static final String UPDATED = "c";

    /** The client whose outsider has no secret; the other client's outsider has a wrong one. */
    static final String WITHOUT_SECRET = "x";

    static final int SLOTS = 8;
    static final String RESOURCE = "gpu";
    static final int RESOURCE_TOTAL = 2;

    static final ClusterSecret SECRET = ClusterSecret.of("the secret that all nodes of the chaos run share");
    static final ClusterSecret WRONG_SECRET = ClusterSecret.of("the secret of a cluster other than the chaos run's");

    private static final List<PlannedCall.Kind> HARMLESS = Stream.of(PlannedCall.Kind.values())
            .filter(kind -> kind != PlannedCall.Kind.POISON && kind != PlannedCall.Kind.OUTSIDER)
            .toList();

    private static final int MAX_PAUSE_MILLIS = 1_500;

    static int callersOf(String node) {
        return switch (node) {
            case "x" -> 4;
            case "y" -> 3;
            default -> 1;
        };
    }

    static MemberProfile profileOf(String member) {
        return MemberProfile.ofSlots(SLOTS).withTag(member).withResource(RESOURCE, RESOURCE_TOTAL);
    }

    /**
     * Makes the calls of a history, and then waits until it reaches all members.
     *
     * @param until when the last call may begin, on the clock of the journal
     * @param poisonAt when the first caller makes a call with a poison task; {@code until} if it does not
     */
    void play(long seed, long until, long poisonAt) throws InterruptedException {
        List<Engine> all = Stream.<Engine>concat(engines.stream(), outsiders.stream()).toList();
        FanOut.unlimited().withGrace(Duration.ofDays(1)).forEach(IntStream.range(0, all.size()).boxed().toList(), caller -> {
            var random = new SplittableRandom(seed + 31L * machine.getName().hashCode() + caller);
            makeCalls(all.get(caller), random, until, caller == 0 ? poisonAt : until);
        });
        for (String member : MEMBERS) {
            while (!reaches(member)) {
                Context.sleep(Duration.ofMillis(200));
            }
        }
        machine.record(Entry.Type.SETTLED, "", "");
    }

    private void makeCalls(Engine engine, RandomGenerator random, long until, long poisonAt) throws InterruptedException {
        List<PlannedCall.Kind> kinds = outsiders.contains(engine) ? List.of(PlannedCall.Kind.OUTSIDER) : HARMLESS;
        boolean hasPoison = poisonAt != until;
        while (hasPoison || Host.ofCaller().nanoTime() - until < 0) {
            boolean poisons = hasPoison && Host.ofCaller().nanoTime() - poisonAt >= 0;
            hasPoison &= !poisons;
            try {
                new PlannedCall(machine, poisons ? PlannedCall.Kind.POISON : History.pick(kinds, random), random).run(engine);
                Context.sleep(Duration.ofMillis(random.nextInt(MAX_PAUSE_MILLIS)));
            } catch (OutOfMemoryError e) {
                // the heap was full outside of a call
            }
        }
    }

    private boolean reaches(String member) throws InterruptedException {
        try {
            return FanOut.limit(1).on(engines.getFirst()).withTag(member).map(List.of(member), String::length).size() == 1;
        } catch (EngineException | OutOfMemoryError e) {
            return false;
        }
    }
}
