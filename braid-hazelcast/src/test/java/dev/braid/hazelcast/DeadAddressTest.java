package dev.braid.hazelcast;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.FanOut;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connects real clients to an address that accepts connections but never responds. */
@Tag("slow")
class DeadAddressTest {

    private static final String NAME = "dead-address";
    private static final String SHUFFLE = "hazelcast.client.shuffle.member.list";

    /** The two clients run concurrently, because each waits for Hazelcast's timeout. */
    @Test void a_silent_address_fails_the_connection_only_if_no_member_is_listed() throws Exception {
        System.setProperty(SHUFFLE, "false");
        try (var cluster = new LocalCluster(NAME);
                var socket = new ServerSocket(0, 50, InetAddress.ofLiteral("127.0.0.1"))) {
            String silent = "127.0.0.1:" + socket.getLocalPort();
            var alone = new FutureTask<>(() -> HazelcastEngine.connectToCluster(NAME, silent));
            Thread.ofPlatform().start(alone);
            cluster.startMember(MemberConfigs::withoutSecret);

            try (HazelcastEngine engine = HazelcastEngine.connectToCluster(NAME, silent, cluster.address)) {
                assertThat(FanOut.unlimited().on(engine).map(List.of(1), LocalCluster::currentMember)).containsExactly(cluster.address);
            }
            assertThatThrownBy(alone::get).cause().hasMessageContainingAll(silent, "no response").hasMessageNotContaining("secret");
        } finally {
            System.clearProperty(SHUFFLE);
        }
    }
}
