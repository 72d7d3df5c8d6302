package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.Context;
import dev.braid.FanOut;
import dev.braid.engine.TaskServer;
import dev.braid.fixtures.members.FreeAddresses;
import dev.braid.fixtures.members.MemberProcess;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Tests draining a member, and the member's return after a drain. */
class DrainedMemberTest {

    private static final Semaphore STARTED = new Semaphore(0);
    private static final BlockingQueue<Boolean> CANCELLED_AT_EXIT = new LinkedBlockingQueue<>();

    private static HazelcastInstance member;

    @BeforeAll static void startMember() {
        List<String> addresses = FreeAddresses.find(1);
        member = MemberProcess.newMember(
                "braid-" + ProcessHandle.current().pid(), addresses.getFirst(), addresses, HardenedMember::configure);
    }

    @AfterAll static void stopMember() {
        member.getLifecycleService().terminate();
    }

    private static HazelcastEngine drained(int slots) throws InterruptedException {
        HazelcastEngine cluster = HazelcastEngine.of(member, slots);
        cluster.drain(Duration.ZERO);
        return cluster;
    }

    private static void assertRunsTasks(HazelcastEngine cluster) throws InterruptedException {
        assertThat(FanOut.unlimited().on(cluster).map(List.of(1, 2), String::valueOf)).containsExactly("1", "2");
    }

    private static int block(int task) throws InterruptedException {
        STARTED.release();
        try {
            new CountDownLatch(1).await();
            return task;
        } finally {
            CANCELLED_AT_EXIT.add(Context.current().isCancelled());
        }
    }

    @Test void a_drain_cancels_a_task_that_outlasts_the_timeout() throws Exception {
        HazelcastEngine cluster = HazelcastEngine.of(member, 1);
        var call = new FutureTask<>(() -> FanOut.unlimited().on(cluster).map(List.of(1), DrainedMemberTest::block));
        Thread caller = Thread.startVirtualThread(call);
        try {
            STARTED.acquire();

            cluster.drain(Duration.ofMillis(1));

            assertThat(CANCELLED_AT_EXIT.take()).isTrue();
        } finally {
            caller.interrupt();
            caller.join();
        }
    }

    @Test void setting_the_same_slots_ends_a_drain() throws Exception {
        drained(64);

        assertRunsTasks(HazelcastEngine.of(member, 64));
    }

    @Test void resume_ends_a_drain_and_keeps_the_slots() throws Exception {
        HazelcastEngine cluster = drained(3);

        cluster.resume();

        assertRunsTasks(cluster);
        TaskServer resumed = MemberServer.of(member);
        HazelcastEngine.of(member, 3); // would replace a server with other slots
        assertThat(MemberServer.of(member)).isSameAs(resumed);
    }

    @Test void resume_leaves_a_member_alone_that_is_not_drained() {
        HazelcastEngine cluster = HazelcastEngine.of(member, 3);
        TaskServer server = MemberServer.of(member);

        cluster.resume();

        assertThat(MemberServer.of(member)).isSameAs(server);
    }

    @Test void replaced_servers_leave_no_listeners_behind() throws Exception {
        drained(1);
        int before = listenerCount();

        drained(2);
        drained(3);

        assertThat(listenerCount()).isEqualTo(before);
    }

    private static int listenerCount() {
        return assertThat(member.getLifecycleService()).extracting("lifecycleListeners", MAP).actual().size();
    }
}
