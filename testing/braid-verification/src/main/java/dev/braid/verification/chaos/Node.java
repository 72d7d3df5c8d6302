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
 * The callers in one process. Each of the three members is also a caller, like a replica of a service. The other seven callers run in the
 * two clients.
 *
 * @param engines one engine per caller
 * @param outsiders one engine per additional caller that lacks the cluster's secret
 */
record Node(Machine machine, List<? extends Engine> engines, List<? extends Engine> outsiders) {

    static final List<String> MEMBERS = List.of("a", "b", "c");
    static final List<String> CLIENTS = List.of("x", "y");
    static final List<String> ALL = Stream.concat(MEMBERS.stream(), CLIENTS.stream()).toList();

    /** The member that has a different version of {@link Machine.Parcel}. */
    static final String UPDATED = "c";

    /** The client whose unauthorized caller has no secret at all. On the other client, the unauthorized caller has the wrong secret. */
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
     * Makes this node's calls for one history, and then waits until the node can reach every member.
     *
     * @param until the latest time at which a call may start, on the journal's clock
     * @param poisonAt the time at which the first caller submits a poison task, or {@code until} for no poison task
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
                // An injected fault filled the heap between calls. This is expected, so keep going.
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
