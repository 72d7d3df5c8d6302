package dev.braid.cli.hazelcast;

import static com.hazelcast.spi.properties.ClusterProperty.HEARTBEAT_INTERVAL_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MAX_NO_HEARTBEAT_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.config.Config;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.cli.cluster.SecretSetting;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import dev.braid.hazelcast.HazelcastEngine;
import java.net.InetAddress;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** Tests a member's configuration. Timing properties are read back through Hazelcast, because it silently ignores misspelled names. */
class HazelcastMemberTest {

    private static final SecretSetting ABSENT = new SecretSetting.Absent("test");
    private static final SecretSetting.Present PRESENT = new SecretSetting.Present(ClusterSecret.of("a".repeat(32)), Bytes.of("file"));

    private final HazelcastProperties properties = new HazelcastProperties(config(ABSENT));

    private static Config config(SecretSetting secret) {
        var settings = new MemberSettings("127.0.0.1", OptionalInt.empty(), List.of(), MemberProfile.ofSlots(1), "1.0", List.of(), secret);
        return HazelcastMember.config(settings, "127.0.0.1", _ -> {});
    }

    @Test void the_secret_and_the_profile_are_configured_before_the_member_starts() {
        Config config = config(PRESENT);

        assertThat(config.getUserContext().values()).contains(PRESENT.secret(), MemberProfile.ofSlots(1))
                .hasAtLeastOneElementOfType(SignedOutput.Server.class);
        assertThat(config.getClusterName()).isEqualTo(HazelcastEngine.clusterName(PRESENT.secret()));
    }

    @Test void without_a_secret_the_cluster_has_the_default_name() {
        assertThat(config(ABSENT).getClusterName()).isEqualTo("dev");
    }

    @Test void binding_to_a_network_address_causes_a_warning_even_with_a_secret() {
        InetAddress address = InetAddress.ofLiteral("192.0.2.1");

        assertThat(HazelcastMember.warning(address, ABSENT).orElseThrow()).contains("anyone who can reach 192.0.2.1", "restart it");
        assertThat(HazelcastMember.warning(address, PRESENT).orElseThrow()).contains("not encrypted").doesNotContain("anyone");
    }

    @Test void an_unresponsive_member_is_not_expelled_before_its_callers_time_out() {
        assertThat(properties.getSeconds(MAX_NO_HEARTBEAT_SECONDS)).isGreaterThan(12);
    }

    @Test void an_expelled_member_tries_to_rejoin_within_seconds() {
        assertThat(properties.getSeconds(MERGE_FIRST_RUN_DELAY_SECONDS)).isLessThanOrEqualTo(15);
        assertThat(properties.getSeconds(MERGE_NEXT_RUN_DELAY_SECONDS)).isLessThanOrEqualTo(10);
    }

    @Test void heartbeats_are_sent_every_second() {
        assertThat(properties.getSeconds(HEARTBEAT_INTERVAL_SECONDS)).isEqualTo(1);
    }
}
