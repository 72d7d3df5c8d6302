package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Where tasks run in a cluster of four real members. */
@Tag("slow")
class HazelcastPlacementTest {

    @AutoClose private static final LocalCluster CLUSTER = new LocalCluster("placement");

    private static HazelcastEngine member;
    private static HazelcastEngine client;

    @BeforeAll static void startCluster() {
        List<HazelcastInstance> members = Stream.generate(() -> CLUSTER.startMember(MemberConfigs::withoutSecret)).limit(4).toList();
        int _ = members.getFirst().getMap("orders").size(); // assigns the partitions
        member = HazelcastEngine.of(members.getFirst());
        client = HazelcastEngine.of(CLUSTER.startClient(_ -> {}));
    }

    @Test void small_calls_spread_over_all_members() throws Exception {
        Map<String, Integer> counts = new HashMap<>();
        for (int call = 0; call < 400; call++) {
            FanOut.unlimited().on(call % 2 == 0 ? member : client).map(List.of(1, 2, 3), LocalCluster::currentMember)
                    .forEach(place -> counts.merge(place, 1, Integer::sum));
        }

        assertThat(counts.values()).hasSize(4).allMatch(count -> count <= 1.3 * 300);
    }

    record FileKey(Path file) {}

    static final class CyclicKey {

        final CyclicKey self = this;
    }

    static Stream<IntFunction<Object>> keys() {
        return Stream.of(
                i -> Path.of("file-" + i),
                i -> List.of(Path.of("file-" + i)),
                i -> Optional.of(Path.of("file-" + i)),
                i -> new FileKey(Path.of("file-" + i)),
                i -> Map.entry("key", i),
                i -> new HashMap<>(Map.of(i, i)).keySet(),
                i -> new ArrayList<>(List.of(i, i)).subList(0, 1),
                i -> new Outcome.Success<>(i, 1),
                _ -> new CyclicKey());
    }

    @ParameterizedTest @MethodSource("keys")
    void a_key_that_hazelcast_cannot_serialize_has_the_same_owner_for_all_callers(IntFunction<Object> key) throws Exception {
        List<Object> keys = IntStream.range(0, 20).mapToObj(key).toList();

        Map<String, List<Object>> groups = member.groupByOwner(keys);
        List<String> places = FanOut.unlimited().on(client).<Integer>withAffinity(keys::get)
                .map(IntStream.range(0, keys.size()).boxed().toList(), LocalCluster::currentMember);

        assertThat(groups).hasSizeGreaterThan(1);
        for (int i = 0; i < keys.size(); i++) {
            assertThat(groups.get(places.get(i))).contains(keys.get(i));
        }
    }

    @Test void the_member_list_is_reused_while_the_membership_is_unchanged() {
        assertThat(member.members()).hasSize(4).isUnmodifiable().isSameAs(member.members());
        assertThat(client.members()).hasSize(4).isUnmodifiable().isSameAs(client.members());
    }
}
