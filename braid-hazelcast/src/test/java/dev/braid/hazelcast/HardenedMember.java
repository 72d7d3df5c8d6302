package dev.braid.hazelcast;

import com.hazelcast.config.Config;
import dev.braid.engine.ClusterSecret;
import dev.braid.fixtures.members.MemberProcess;
import java.io.IOException;

/** The main class of a hardened member process, and the way to connect to it. */
final class HardenedMember {

    private static final ClusterSecret SECRET = ClusterSecret.of("the secret that the member processes share");

    private HardenedMember() {}

    public static void main(String[] args) throws IOException {
        MemberProcess.serve(args, HardenedMember::configure, _ -> {});
    }

    static void configure(Config config) {
        MemberConfigs.harden(config, SECRET);
    }

    static HazelcastEngine connect(String cluster, String... addresses) {
        return HazelcastEngine.connectToCluster(cluster + "-" + HazelcastEngine.clusterName(SECRET), SECRET, addresses);
    }
}
