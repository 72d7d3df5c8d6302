package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.DeadlineExceededException;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests affinity on input that is sorted by key. Tasks that wait for one owner must not use up the capacity of the whole cluster. */
@ExtendWith(Journal.class)
class SortedKeysTest {

    private static final List<Integer> KEYS = numbers(400).stream().map(number -> number / 40).toList();

    private static String work(Integer key) throws Exception {
        return Journal.work(ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"list", "list with a limit", "iterator"})
    void the_duration_of_the_run_is_determined_by_the_busiest_key_owner(String input) throws Exception {
        VirtualTime.withSeed(1).run(() -> {
            TestCluster cluster = Members.numbered(5, MemberProfile.ofSlots(4));
            RemoteFanOut calls = (input.endsWith("limit") ? CALLS.withLimit(20) : CALLS).on(cluster).withAffinity(key -> key);
            Map<String, List<Integer>> owned = cluster.groupByOwner(KEYS);

            List<String> members =
                    input.equals("iterator") ? calls.map(KEYS.iterator(), SortedKeysTest::work) : calls.map(KEYS, SortedKeysTest::work);

            assertThat(numbers(400)).allMatch(index -> owned.get(members.get(index)).contains(KEYS.get(index)));
            assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(Collections.max(Journal.countByMember().values()) / 4 + 2));
        });
    }

    @VirtualTimeTest(schedules = 5)
    void the_deferred_tasks_of_a_lost_owner_are_spread_across_the_other_members() throws Exception {
        TestCluster cluster = Members.numbered(5, MemberProfile.ofSlots(4));
        BackgroundThread.startAfter(ofMillis(500), () -> cluster.hang(Journal.entries().getFirst().member()));

        CALLS.on(cluster).withAffinity(_ -> "hot").map(numbers(160), SortedKeysTest::work);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(16));
    }

    @VirtualTimeTest
    void the_read_ahead_for_large_elements_is_limited_to_32_MB_per_member() {
        var read = new AtomicInteger();
        byte[] element = new byte[1 << 20];
        Stream<byte[]> endless = Stream.generate(() -> element).peek(_ -> read.incrementAndGet());
        RemoteFanOut calls = CALLS.withTimeout(ofMillis(2_500)).on(Members.ofSlots(2, "a", "b")).withAffinity(_ -> "hot");

        assertThatThrownBy(() -> calls.forEach(endless, _ -> work(0))).isInstanceOf(DeadlineExceededException.class);

        assertThat(read).hasValueBetween(60, 76);
    }
}
