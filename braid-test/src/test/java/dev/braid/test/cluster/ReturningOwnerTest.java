package dev.braid.test.cluster;

import static dev.braid.test.cluster.Calls.CALLS;
import static dev.braid.test.cluster.Calls.numbers;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.TaskServer;
import dev.braid.test.VirtualTime;
import dev.braid.test.junit.VirtualTimeTest;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** If the owner of a key recovers while the caller is idle, the next call must not skip the owner based on stale status information. */
class ReturningOwnerTest {

    private static final MemberProfile PLAIN = MemberProfile.ofSlots(4);
    private static final Duration LATENCY = ofMillis(10);

    @VirtualTimeTest(schedules = 20)
    void the_first_call_after_a_drained_owner_restarts_runs_on_the_owner() throws Exception {
        try (var cluster = new TwoMembers()) {
            cluster.owner.drain(Duration.ZERO);
            assertThat(membersOf(cluster.calls())).containsOnly("other");

            cluster.restartOwner(PLAIN);

            assertThat(membersOf(cluster.calls())).containsOnly("owner");
        }
    }

    @VirtualTimeTest(schedules = 20)
    void the_first_call_after_the_owner_gains_the_required_tag_runs_on_the_owner() throws Exception {
        try (var cluster = new TwoMembers()) {
            assertThat(membersOf(cluster.calls().withTag("eu"))).containsOnly("other");

            cluster.restartOwner(PLAIN.withTag("eu"));

            assertThat(membersOf(cluster.calls().withTag("eu"))).containsOnly("owner");
        }
    }

    @VirtualTimeTest(schedules = 20)
    void the_first_call_after_an_outage_runs_on_the_owner() throws Exception {
        try (var cluster = new TwoMembers()) {
            cluster.toOwner = _ -> CompletableFuture.failedFuture(new IOException("connection refused"));
            assertThat(membersOf(cluster.calls())).containsOnly("other");

            cluster.restartOwner(PLAIN);
            Context.sleep(ofSeconds(3));

            assertThat(membersOf(cluster.calls())).containsOnly("owner");
        }
    }

    @VirtualTimeTest(schedules = 20)
    void an_owner_that_is_still_drained_delays_a_call_only_until_the_owner_responds() throws Exception {
        try (var cluster = new TwoMembers()) {
            cluster.owner.drain(Duration.ZERO);
            membersOf(cluster.calls());

            assertThat(timeOfCallElsewhere(cluster)).isLessThan(ofMillis(300));
        }
    }

    @VirtualTimeTest(schedules = 20)
    void P4_only_one_call_is_delayed_when_a_drained_owner_hangs() throws Exception {
        try (var cluster = new TwoMembers()) {
            cluster.owner.drain(Duration.ZERO);
            membersOf(cluster.calls());

            cluster.toOwner = _ -> new CompletableFuture<>();

            assertThat(timeOfCallElsewhere(cluster)).isLessThan(ofMillis(2_500));
            assertThat(timeOfCallElsewhere(cluster)).isLessThan(ofMillis(300));
        }
    }

    private static List<String> membersOf(RemoteFanOut calls) throws InterruptedException {
        return calls.map(numbers(8), _ -> Members.current());
    }

    private static Duration timeOfCallElsewhere(TwoMembers cluster) throws InterruptedException {
        Duration start = VirtualTime.elapsed();
        assertThat(membersOf(cluster.calls())).containsOnly("other");
        return VirtualTime.elapsed().minus(start);
    }

    /**
     * An engine with two members, one of which owns all keys. As in Hazelcast, but unlike in a {@code TestCluster}, a drained member stays
     * in the member list.
     */
    private static final class TwoMembers extends Engine implements AutoCloseable {

        private final TaskServer other = start("other", PLAIN.withTag("eu"));
        private TaskServer owner = start("owner", PLAIN);
        private Function<byte[], CompletionStage<byte[]>> toOwner = owner::answer;

        RemoteFanOut calls() {
            return CALLS.on(this).withAffinity(_ -> "key");
        }

        void restartOwner(MemberProfile profile) {
            owner.close();
            owner = start("owner", profile);
            toOwner = owner::answer;
        }

        private static TaskServer start(String name, MemberProfile profile) {
            return TaskServer.withoutSecret(profile, new ClassLoader(name, TwoMembers.class.getClassLoader()) {}, null);
        }

        @Override
        protected List<String> members() {
            return List.of("other", "owner");
        }

        @Override
        protected String memberOwning(Object key) {
            return "owner";
        }

        @Override
        protected CompletionStage<byte[]> send(String member, byte[] request) {
            if (member.equals("other")) {
                return other.answer(request);
            }
            var arrived = new CompletableFuture<byte[]>();
            Context.detached().withTimeout(LATENCY).onCancel(_ -> arrived.complete(request));
            return arrived.thenCompose(toOwner);
        }

        @Override
        public void close() {
            try {
                Context.sleep(ofSeconds(1)); // lets in-flight messages arrive
            } catch (InterruptedException e) {
                throw new AssertionError(e);
            }
            owner.close();
            other.close();
        }
    }
}
