package dev.braid.cli.hazelcast;

import static com.hazelcast.spi.properties.ClusterProperty.HEARTBEAT_INTERVAL_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MAX_NO_HEARTBEAT_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MERGE_FIRST_RUN_DELAY_SECONDS;
import static com.hazelcast.spi.properties.ClusterProperty.MERGE_NEXT_RUN_DELAY_SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.spi.properties.HazelcastProperties;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.engine.MemberProfile;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The times of a member as Hazelcast reads them; it ignores a misspelt property. */
class HazelcastMemberTest {

    private final HazelcastProperties properties = new HazelcastProperties(
            HazelcastMember.config(
                    new MemberSettings("127.0.0.1", OptionalInt.empty(), List.of(), MemberProfile.ofSlots(1), "1.0", List.of()), "127.0.0.1"));

    @Test void a_silent_member_is_not_expelled_before_callers_give_it_up() {
        assertThat(properties.getSeconds(MAX_NO_HEARTBEAT_SECONDS)).isGreaterThan(12);
    }

    @Test void an_expelled_member_looks_for_its_cluster_within_seconds() {
        assertThat(properties.getSeconds(MERGE_FIRST_RUN_DELAY_SECONDS)).isLessThanOrEqualTo(15);
        assertThat(properties.getSeconds(MERGE_NEXT_RUN_DELAY_SECONDS)).isLessThanOrEqualTo(10);
    }

    @Test void heartbeats_find_a_killed_member_soon() {
        assertThat(properties.getSeconds(HEARTBEAT_INTERVAL_SECONDS)).isEqualTo(1);
    }
}
