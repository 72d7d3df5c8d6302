package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.FanOut;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.RemoteTask;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member replaces its task server while a task that ignores cancellation holds its only GPU. */
@Tag("slow")
class RestartedServerTest {

    private static final MemberProfile PROFILE = MemberProfile.ofSlots(4).withResource("gpu", 1).withResource("disk", 1);
    private static final Semaphore STARTED = new Semaphore(0);
    private static final Semaphore RELEASED = new Semaphore(0);
    private static final AtomicInteger HOLDERS = new AtomicInteger();

    @AutoClose private final LocalCluster cluster = new LocalCluster("restart");

    /** Returns how many tasks held the GPU when this one started. */
    private static int useGpu(String task) {
        int holders = HOLDERS.incrementAndGet();
        if (task.equals("stubborn") && RemoteTask.current().orElseThrow().attempt() == 1) {
            STARTED.release();
            RELEASED.acquireUninterruptibly();
        }
        HOLDERS.decrementAndGet();
        return holders;
    }

    private static FutureTask<List<Integer>> start(RemoteFanOut calls, String task) {
        var call = new FutureTask<>(() -> calls.withResource("gpu", 1).map(List.of(task), RestartedServerTest::useGpu));
        Thread.startVirtualThread(call);
        return call;
    }

    @ParameterizedTest @ValueSource(strings = {"resume", "profile change"})
    void a_task_that_still_runs_keeps_its_resource(String cause) throws Exception {
        HazelcastInstance member = cluster.startMember(MemberConfigs::withoutSecret);
        HazelcastEngine engine = HazelcastEngine.of(member, PROFILE);
        RemoteFanOut calls = FanOut.unlimited().on(engine);
        var stubborn = start(calls, "stubborn");
        STARTED.acquire();

        if (cause.equals("resume")) {
            engine.drain(Duration.ZERO);
            engine.resume();
        } else {
            HazelcastEngine.of(member, PROFILE.withTag("eu"));
        }
        var next = start(calls, "next");
        for (int i = 0; i < 20; i++) { // round trips in which the next task could start
            calls.withResource("disk", 1).map(List.of(i), Tasks::place);
        }
        RELEASED.release();

        assertThat(next.get()).containsExactly(1);
        assertThat(stubborn.get()).containsExactly(1);
    }
}
