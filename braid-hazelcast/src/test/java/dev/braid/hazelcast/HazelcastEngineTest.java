package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.members.MemberProcess;
import dev.braid.hazelcast.Tasks.Place;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs tasks on members in processes of their own, from a client and from a member. */
@Tag("slow")
class HazelcastEngineTest {

    private static final String CLUSTER = "braid-" + ProcessHandle.current().pid();
    private static final List<String> ADDRESSES = FreeAddresses.find(5);

    private static final List<MemberProcess> PROCESSES = new ArrayList<>();
    private static HazelcastInstance member;
    private static HazelcastEngine client;

    @TempDir Path folder;

    @BeforeAll static void startCluster() {
        List<String> seeds = ADDRESSES.subList(0, 3);
        seeds.forEach(address -> PROCESSES.add(MemberProcess.start(CLUSTER, address, seeds, HardenedMember.class)));
        PROCESSES.forEach(MemberProcess::awaitReady);
        member = MemberProcess.newMember(CLUSTER, ADDRESSES.get(3), seeds, HardenedMember::configure);
        client = HardenedMember.connect(CLUSTER, seeds.toArray(new String[0]));
    }

    @AfterAll static void stopCluster() {
        PROCESSES.forEach(MemberProcess::kill);
        if (client != null) {
            client.close();
        }
        if (member != null) {
            member.getLifecycleService().terminate();
        }
    }

    static Stream<HazelcastEngine> callers() {
        return Stream.of(client, HazelcastEngine.of(member));
    }

    private static List<Integer> tasks(int count) {
        return IntStream.range(0, count).boxed().toList();
    }

    @ParameterizedTest(autoCloseArguments = false) @MethodSource("callers")
    void P7_results_of_several_processes_are_ordered(HazelcastEngine cluster) throws Exception {
        List<Place> places = FanOut.unlimited().on(cluster).map(tasks(1000), Tasks::place);

        assertThat(places).extracting(Place::task).isEqualTo(tasks(1000));
        assertThat(places.stream().map(Place::process).distinct()).hasSizeGreaterThan(1);
    }

    @ParameterizedTest(autoCloseArguments = false) @MethodSource("callers")
    void P2_P3_the_first_failure_arrives_and_nothing_starts_after_it(HazelcastEngine cluster) throws Exception {
        String shared = folder.toString();

        assertThatThrownBy(() -> FanOut.limit(8).on(cluster).forEach(tasks(1000), task -> Tasks.failOrWait(shared, task)))
                .isInstanceOf(IOException.class)
                .hasMessage("disk on fire")
                .hasStackTraceContaining("Tasks.failOrWait");

        List<String> started = Tasks.reports(shared, "start-");
        assertThat(started).hasSizeLessThan(8).hasSameSizeAs(Tasks.reports(shared, "end-"));
        FanOut.unlimited().on(cluster).map(tasks(100), Tasks::place); // members carry out commands in order
        assertThat(Tasks.reports(shared, "start-")).hasSameSizeAs(started);
    }

    @ParameterizedTest(autoCloseArguments = false) @MethodSource("callers")
    void tasks_of_a_killed_member_run_elsewhere(HazelcastEngine cluster) throws Exception {
        String shared = folder.toString();
        MemberProcess killed = PROCESSES.removeLast();
        CompletableFuture<Void> kill = CompletableFuture.runAsync(() -> {
            try {
                Tasks.awaitReport(shared, killed.pid() + "-");
                killed.kill();
                Tasks.report(shared, "go");
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });

        List<Place> places = FanOut.unlimited().on(cluster).map(tasks(300), task -> Tasks.holdUntilGo(shared, task));

        kill.join();
        assertThat(places).extracting(Place::task).isEqualTo(tasks(300));
        assertThat(places).extracting(Place::process).doesNotContain(killed.pid());
        assertThat(places).extracting(Place::attempt).contains(1, 2);
    }

    @ParameterizedTest(autoCloseArguments = false) @MethodSource("callers")
    void P4_tasks_run_while_the_common_pool_is_blocked(HazelcastEngine cluster) throws Exception {
        var end = new CountDownLatch(1);
        try {
            for (int i = 0; i < ForkJoinPool.getCommonPoolParallelism(); i++) {
                var _ = ForkJoinPool.commonPool().submit(() -> end.await(1, TimeUnit.HOURS));
            }
            assertThat(FanOut.unlimited().on(cluster).map(tasks(10), Tasks::place)).hasSize(10);
        } finally {
            end.countDown();
        }
    }

    @Test void P8_a_member_runs_at_most_as_many_tasks_as_it_has_slots() throws Exception {
        FanOut.unlimited().on(HazelcastEngine.of(member)).map(tasks(100), Tasks::place); // the member has served requests before
        long here = ProcessHandle.current().pid();
        Stream<Integer> endless = Stream.iterate(0, task -> task + 1);
        try (Stream<Integer> results = FanOut.unlimited().on(HazelcastEngine.of(member, 2)).stream(endless, task -> Tasks.hold(here, task))) {
            Iterator<Integer> others = results.iterator();
            while (Tasks.HELD.availablePermits() < 2) {
                others.next();
            }
            for (int i = 0; i < 10_000; i++) {
                others.next();
            }
            assertThat(Tasks.HELD.availablePermits()).isEqualTo(2);
        } finally {
            HazelcastEngine.of(member, MemberServer.DEFAULT_SLOTS);
        }
    }

    @Test void a_drained_member_gets_no_tasks_until_it_resumes() throws Exception {
        long here = ProcessHandle.current().pid();
        HazelcastEngine.of(member).drain(Duration.ZERO);
        HazelcastEngine cluster = HazelcastEngine.of(member); // ends no drain, nor do the requests below

        try (Stream<Place> places = FanOut.limit(20).on(client).stream(Stream.iterate(0, task -> task + 1), Tasks::placeAfterAWhile)) {
            Iterator<Long> processes = places.map(Place::process).iterator();
            assertThat(Stream.generate(processes::next).limit(100)).doesNotContain(here);

            cluster.resume();

            assertThat(Stream.generate(processes::next).anyMatch(process -> process == here)).isTrue();
        } finally {
            cluster.resume();
        }
    }

    @Test void a_client_cannot_resume() {
        assertThatThrownBy(client::resume).isInstanceOf(IllegalStateException.class).hasMessageContaining("a client runs no tasks");
    }

    @Test void a_result_that_does_not_fit_twice_into_the_heap_of_a_member_fails_its_task_with_its_size() throws Exception {
        int key = keyOwnedBy(ADDRESSES.getFirst());
        RemoteFanOut atProcess = FanOut.limit(1).on(client).withAffinity(_ -> key);

        List<Outcome<byte[]>> outcomes = atProcess.outcomes(List.of(70, 20), Tasks::megabytes);

        assertThat(outcomes.getFirst()).isInstanceOfSatisfying(
                Outcome.Failure.class, failure -> assertThat(failure.exception()).hasMessageContaining("no room for its 70 MB in a heap of"));
        assertThat(outcomes.getLast()).isInstanceOfSatisfying(
                Outcome.Success.class, success -> assertThat((byte[]) success.value()).hasSize(20 << 20));
    }

    /** Returns a key whose partition is at a member, once the partitions have settled. */
    private static int keyOwnedBy(String address) throws InterruptedException {
        int _ = member.getMap("orders").size(); // assigns the partitions
        while (!member.getPartitionService().isClusterSafe()
                || !client.groupByOwner(tasks(100)).equals(HazelcastEngine.of(member).groupByOwner(tasks(100)))) {
            TimeUnit.MILLISECONDS.sleep(50);
        }
        return Objects.requireNonNull(client.groupByOwner(tasks(100)).get(address)).getFirst();
    }

    @Test void the_owner_of_a_key_is_the_member_with_its_entry_in_a_map() throws Exception {
        int key = keyOwnedBy(ADDRESSES.get(3));
        tasks(100).forEach(order -> member.getMap("orders").set(order, "order"));

        assertThat(client.<Object>groupByOwner(tasks(100)).get(ADDRESSES.get(3)))
                .containsExactlyInAnyOrderElementsOf(member.getMap("orders").localKeySet());
        assertThat(FanOut.unlimited().on(client).withAffinity(_ -> key).map(tasks(20), Tasks::place))
                .extracting(Place::process)
                .containsOnly(ProcessHandle.current().pid());
    }

    @Test void tasks_with_a_tag_and_a_resource_run_at_the_member_that_has_them() throws Exception {
        try {
            HazelcastEngine.of(member, MemberProfile.ofSlots(4).withTag("eu").withResource("gpu", 1));

            assertThat(FanOut.unlimited().on(client).withTag("eu").withResource("gpu", 1).map(tasks(20), Tasks::place))
                    .extracting(Place::process)
                    .containsOnly(ProcessHandle.current().pid());
        } finally {
            HazelcastEngine.of(member, MemberServer.DEFAULT_SLOTS);
        }
    }

    @Test void a_member_that_joins_gets_work() {
        MemberProcess joined = MemberProcess.start(CLUSTER, ADDRESSES.get(4), List.of(ADDRESSES.get(3)), HardenedMember.class);
        PROCESSES.addFirst(joined);

        Stream<Integer> endless = Stream.iterate(0, task -> task + 1);
        try (Stream<Place> places = FanOut.limit(20).on(client).stream(endless, Tasks::placeAfterAWhile)) {
            assertThat(places.anyMatch(place -> place.process() == joined.pid())).isTrue();
        }
    }
}
