package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.client.AuthenticationException;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.EngineException;
import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster secret on real members and clients. */
@Tag("slow")
class MemberSecretTest {

    private static final ClusterSecret SECRET = secret("right.txt");
    private static final ClusterSecret OTHER = secret("other.txt");

    @AutoClose private final LocalCluster cluster = new LocalCluster(HazelcastEngine.clusterName(SECRET));

    private static ClusterSecret secret(String file) {
        return ClusterSecret.of(file.repeat(4).getBytes(StandardCharsets.UTF_8), file);
    }

    private HazelcastInstance startMember(ClusterSecret secret) {
        return cluster.startMember(config -> MemberConfigs.requireSecret(config, secret));
    }

    private static List<String> call(HazelcastEngine engine) throws InterruptedException {
        return FanOut.unlimited().on(engine).map(Collections.nCopies(20, 0), LocalCluster::currentMember);
    }

    @Test void a_member_that_merely_has_Braid_on_its_class_path_runs_nothing_and_both_sides_learn_why() {
        cluster.startMember(_ -> {});
        HazelcastInstance client = cluster.startClient(_ -> {});
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.braid.hazelcast");
        logger.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            for (HazelcastEngine caller : List.of(HazelcastEngine.of(client), HazelcastEngine.of(client, SECRET))) {
                assertThatThrownBy(() -> call(caller))
                        .isInstanceOf(EngineException.class)
                        .hasMessageContainingAll(cluster.address + " has no cluster secret", "MemberConfigs.harden", "withoutSecret");
            }
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains("rejected a request", "has no cluster secret");
    }

    @Test void a_member_without_a_secret_gets_no_engine_and_stays_closed_until_it_opts_out() throws Exception {
        HazelcastInstance member = cluster.startMember(_ -> {});
        HazelcastEngine caller = HazelcastEngine.of(cluster.startClient(_ -> {}));

        assertThatIllegalStateException().isThrownBy(() -> HazelcastEngine.of(member)).withMessageContaining("MemberConfigs.harden");
        assertThatIllegalStateException().isThrownBy(() -> HazelcastEngine.of(member, 2)).withMessageContaining("MemberConfigs.harden");
        assertThatThrownBy(() -> call(caller)).hasMessageContaining("has no cluster secret");

        MemberConfigs.withoutSecret(member.getConfig());

        assertThat(call(HazelcastEngine.of(member))).containsOnly(cluster.address);
    }

    @Test void a_secret_and_the_opt_out_contradict_each_other() {
        Config open = MemberConfigs.withoutSecret(new Config());
        Config closed = MemberConfigs.requireSecret(new Config(), SECRET);

        assertThatThrownBy(() -> MemberConfigs.harden(open, SECRET)).hasMessageContainingAll("right.txt", "withoutSecret");
        assertThatThrownBy(() -> MemberConfigs.withoutSecret(closed)).hasMessageContainingAll("right.txt", "withoutSecret");
    }

    @Test void hardening_derives_the_cluster_name_and_keeps_a_custom_name_as_a_prefix() {
        assertThat(MemberConfigs.harden(new Config(), SECRET).getClusterName()).isEqualTo(cluster.name);
        assertThat(MemberConfigs.harden(new Config().setClusterName("shop"), SECRET).getClusterName()).isEqualTo("shop-" + cluster.name);
    }

    @Test void a_running_member_cannot_be_hardened() {
        Config running = startMember(SECRET).getConfig();

        assertThatThrownBy(() -> MemberConfigs.harden(running, SECRET)).hasMessageContaining("has already started");
    }

    @Test void the_secret_and_the_profile_apply_before_the_member_has_an_engine() throws Exception {
        MemberProfile profile = MemberProfile.ofSlots(1).withTag("eu");
        cluster.startMember(config -> MemberConfigs.setProfile(MemberConfigs.requireSecret(config, SECRET), profile));
        HazelcastInstance client = cluster.startClient(_ -> {});

        assertThatThrownBy(() -> call(HazelcastEngine.of(client))).hasMessageContaining(cluster.address + " requires a cluster secret");
        assertThatThrownBy(() -> call(HazelcastEngine.of(client, OTHER))).hasMessageContaining("rejected the cluster secret in other.txt");
        try (HazelcastEngine caller = HazelcastEngine.connect(SECRET, cluster.address)) {
            assertThat(FanOut.unlimited().on(caller).withTag("eu").map(List.of(7), Tasks::place).getFirst().task()).isEqualTo(7);
        }
    }

    @Test void the_secret_survives_a_drain_a_resume_and_a_profile_change() throws Exception {
        HazelcastInstance member = startMember(SECRET);
        HazelcastEngine engine = HazelcastEngine.of(member, SECRET);
        HazelcastInstance client = cluster.startClient(_ -> {});
        Runnable assertLocked =
                () -> assertThatThrownBy(() -> call(HazelcastEngine.of(client))).hasMessageContaining("requires a cluster secret");

        engine.drain(Duration.ZERO);
        assertLocked.run();
        engine.resume();
        assertLocked.run();
        assertThat(call(engine)).containsOnly(cluster.address);
        assertThat(call(HazelcastEngine.of(member, 3))).containsOnly(cluster.address);
        assertLocked.run();
        assertThat(call(engine)).containsOnly(cluster.address);
    }

    @Test void a_secret_that_comes_after_the_start_fails_with_the_remedy() {
        HazelcastInstance member = cluster.startMember(_ -> {});

        assertThatThrownBy(() -> HazelcastEngine.of(member, SECRET))
                .hasMessageContainingAll("right.txt", "started with no secret", "MemberConfigs.requireSecret");
        assertThatThrownBy(() -> MemberConfigs.requireSecret(member.getConfig(), SECRET)).hasMessageContaining("has already started");
        assertThatThrownBy(() -> call(HazelcastEngine.of(cluster.startClient(_ -> {}), SECRET)))
                .hasMessageContaining("has no cluster secret");
    }

    @Test void two_secrets_for_one_member_are_an_error() {
        Config config = MemberConfigs.requireSecret(new Config(), SECRET);

        assertThatThrownBy(() -> MemberConfigs.requireSecret(config, OTHER)).hasMessageContainingAll("right.txt", "other.txt");
        assertThatThrownBy(() -> HazelcastEngine.of(startMember(SECRET), OTHER)).hasMessageContainingAll("right.txt", "other.txt");
    }

    @Test void during_adoption_and_rotation_each_replica_uses_those_with_its_own_secret() throws Exception {
        List<Integer> keys = List.of(1, 2, 3, 4, 5, 6, 7, 8, 9);
        HazelcastInstance open = cluster.startMember(MemberConfigs::withoutSecret);
        for (HazelcastInstance member : List.of(open, startMember(SECRET), startMember(OTHER))) {
            var calls = FanOut.unlimited().on(HazelcastEngine.of(member));
            String own = LocalCluster.addressOf(member);

            assertThat(calls.map(keys, LocalCluster::currentMember)).containsOnly(own);
            assertThat(calls.withAffinity(key -> key).map(keys, LocalCluster::currentMember)).containsOnly(own);
            assertThat(calls.withSharedLimit("api", 2).map(keys, LocalCluster::currentMember)).containsOnly(own);
        }
    }

    @Test void a_failed_connection_names_the_file_but_not_the_derived_name() {
        startMember(SECRET);

        assertThatThrownBy(() -> HazelcastEngine.connect(OTHER, cluster.address))
                .isInstanceOf(EngineException.class)
                .hasMessageContainingAll("other.txt", cluster.address + " rejected", "the same secret")
                .hasCauseInstanceOf(AuthenticationException.class)
                .hasMessageNotContaining(HazelcastEngine.clusterName(OTHER));
    }

    @Test void only_a_member_that_has_opted_out_warns_and_only_once() {
        List<String> warnings = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger("dev.braid.hazelcast.secret");
        logger.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            HazelcastInstance open = cluster.startMember(MemberConfigs::withoutSecret);
            HazelcastEngine.of(open);
            HazelcastEngine.of(open, 3);
            HazelcastEngine.of(startMember(SECRET));
        } finally {
            logger.setFilter(null);
        }

        assertThat(warnings).singleElement().asString().contains(cluster.address, "can run code", "requireSecret");
    }

    /** SECURITY.md states this limit. */
    @Test void the_secret_does_not_protect_hazelcasts_own_services() {
        startMember(SECRET).getMap("orders").set(1, "book");

        assertThat(cluster.startClient(_ -> {}).getMap("orders").get(1)).isEqualTo("book");
    }
}
