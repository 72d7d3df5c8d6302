package dev.braid.cli.hazelcast;

import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.ClusterProvider;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.cli.cluster.RunningMember;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/** Uses Hazelcast. Its own log is not printed; Braid's is. */
public final class HazelcastClusterProvider implements ClusterProvider {

    /** Loaded as a service. */
    public HazelcastClusterProvider() {
        System.setProperty("hazelcast.logging.type", "none");
        System.setProperty("hazelcast.phone.home.enabled", "false");
    }

    @Override
    public Cluster connect(List<String> addresses, Consumer<String> printError) {
        BraidLogHandler.install(printError);
        PortCheck.requireListener(addresses);
        return new HazelcastCluster(HazelcastEngine.connect(addresses.toArray(String[]::new)));
    }

    @Override
    public RunningMember start(MemberSettings settings, Consumer<String> printError) {
        BraidLogHandler.install(printError);
        return HazelcastMember.start(settings, printError);
    }

    @Override
    public void train() throws IOException {
        BraidLogHandler.install(_ -> {});
        ClientTraining.run();
    }
}
