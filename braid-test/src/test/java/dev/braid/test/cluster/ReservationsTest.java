package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static java.util.Collections.nCopies;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.test.LogLines;
import dev.braid.test.TestCluster;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how tasks queue on members for resources and shared limits. */
@ExtendWith(Journal.class)
class ReservationsTest {

    private static final MemberProfile EIGHT_CORES = MemberProfile.ofSlots(64).withResource("cores", 8);

    private static String work(Integer millis) throws Exception {
        return Journal.work(ofMillis(millis));
    }

    private static List<Integer> mixedDurations(int count) {
        return numbers(count).stream().map(number -> 500 + number * 7_919 % 3_000).toList();
    }

    @VirtualTimeTest(schedules = 3)
    void a_task_that_needs_all_cores_of_a_member_does_not_stall_the_other_members() throws Exception {
        TestCluster cluster = Members.numbered(10, EIGHT_CORES);
        Thread small = BackgroundThread.start(
                () -> CALLS.on(cluster.newCaller()).withResource("cores", 1).map(mixedDurations(400), ReservationsTest::work));
        Context.sleep(ofSeconds(2));

        List<Integer> othersRunning = CALLS.on(cluster).withResource("cores", 8).map(numbers(1), _ -> Journal.running().size());

        // The other nine members are full, except for cores that are passing from one task to the next.
        assertThat(othersRunning.getFirst()).isBetween(66, 72);
        small.join();
    }

    @VirtualTimeTest(schedules = 5)
    void a_task_finds_the_member_whose_resources_become_free_first() throws Exception {
        TestCluster cluster = Members.numbered(40, EIGHT_CORES);
        Thread others = BackgroundThread.start(() ->
                CALLS.on(cluster.newCaller()).withResource("cores", 8).map(numbers(40), number -> work(number == 7 ? 1_000 : 3_000)));
        Context.sleep(ofMillis(500));

        CALLS.on(cluster).withResource("cores", 8).map(List.of(0), ReservationsTest::work);

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(2));
        others.join();
    }

    @VirtualTimeTest(schedules = 5)
    void a_task_queued_behind_a_very_long_task_eventually_moves_to_another_member() throws Exception {
        TestCluster cluster = Members.numbered(1, EIGHT_CORES.withTag("long"));
        Members.start(cluster, "short", EIGHT_CORES.withTag("short"));
        RemoteFanOut small = CALLS.on(cluster.newCaller()).withResource("cores", 1);
        Thread longTask = BackgroundThread.start(() -> small.withTag("long").map(List.of(30_000), ReservationsTest::work));
        BackgroundThread.start(() -> small.withTag("short").map(mixedDurations(90), ReservationsTest::work));
        Context.sleep(ofSeconds(1));

        assertThat(CALLS.on(cluster).withResource("cores", 8).map(List.of(0), ReservationsTest::work)).containsExactly("short");

        assertThat(VirtualTime.elapsed()).isLessThan(ofSeconds(15));
        longTask.join();
    }

    @VirtualTimeTest(schedules = 2)
    void a_run_keeps_the_resources_of_a_hundred_members_busy_with_bounded_read_ahead() throws Exception {
        var claimed = new AtomicInteger();
        BackgroundThread.startAfter(ofMillis(500), () -> assertThat(claimed).hasValueBetween(100, 210));

        CALLS.on(Members.numbered(100, EIGHT_CORES))
                .withResource("cores", 8)
                .map(nCopies(300, 1_000).stream().peek(_ -> claimed.incrementAndGet()), ReservationsTest::work);

        assertThat(VirtualTime.elapsed()).isLessThan(ofMillis(3_300));
    }

    @VirtualTimeTest(schedules = 10)
    void conflicting_values_for_a_shared_limit_are_logged_and_the_smaller_value_applies() throws Exception {
        TestCluster cluster = Members.numbered(3, EIGHT_CORES);

        List<String> log = LogLines.record(() -> {
            BackgroundThread.start(
                    () -> CALLS.on(cluster.newCaller()).withSharedLimit("api", 1).map(List.of(2_000), ReservationsTest::work));
            Context.sleep(ofSeconds(1));
            CALLS.on(cluster).withSharedLimit("api", 20).map(nCopies(20, 1_000), ReservationsTest::work);
        });

        assertThat(log).singleElement().asString().startsWith("the shared limit api is 20 in one call and 1 in another;");
        assertThat(Journal.entries().get(1).start()).isGreaterThanOrEqualTo(ofSeconds(2));
        assertThat(Journal.maxAtOnce()).isEqualTo(20);
    }

    @VirtualTimeTest(schedules = 5)
    void a_free_resource_is_found_even_on_the_member_with_the_highest_load() throws Exception {
        TestCluster cluster = Members.numbered(24, EIGHT_CORES.withTag("large"));
        Members.start(cluster, "small", MemberProfile.ofSlots(1).withResource("cores", 8));
        RemoteFanOut whole = CALLS.on(cluster).withResource("cores", 8);
        Thread others = BackgroundThread.start(() -> whole.withTag("large").map(nCopies(24, 3_000), ReservationsTest::work));
        Context.sleep(ofSeconds(1));

        assertThat(whole.map(List.of(0), ReservationsTest::work)).containsExactly("small");
        others.join();
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b", "c", "d"})
    void P8_a_shared_limit_holds_even_if_one_caller_learns_late_that_the_limit_has_moved_to_a_new_member(String joining) throws Exception {
        VirtualTime.withSeed(1).run(() -> {
            TestCluster cluster = Members.numbered(1, EIGHT_CORES);
            BackgroundThread.start(
                    () -> CALLS.on(cluster.newCaller()).withSharedLimit("api", 1).map(List.of(3_000), ReservationsTest::work));
            BackgroundThread.startAfter(ofMillis(1_080), () -> Members.start(cluster, joining));
            Context.sleep(ofMillis(50)); // makes this caller refresh its member list 50 ms after the other caller

            CALLS.on(cluster).withSharedLimit("api", 1).map(List.of(1_000), ReservationsTest::work);

            assertThat(Journal.maxAtOnce()).isEqualTo(1);
        });
    }
}
