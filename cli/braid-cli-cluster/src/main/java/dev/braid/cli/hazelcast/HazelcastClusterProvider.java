package dev.braid.cli.hazelcast;

import com.hazelcast.client.AuthenticationException;
import dev.braid.EngineException;
import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.ClusterOptions;
import dev.braid.cli.cluster.ClusterProvider;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.cli.cluster.RunningMember;
import dev.braid.cli.cluster.SecretSetting;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.util.function.Consumer;

/** Provides clusters based on Hazelcast. Braid's warnings are printed, but Hazelcast's own log is suppressed. */
public final class HazelcastClusterProvider implements ClusterProvider {

    /** Called by the service loader. */
    public HazelcastClusterProvider() {
        System.setProperty("hazelcast.logging.type", "none");
        System.setProperty("hazelcast.phone.home.enabled", "false");
    }

    @Override
    public Cluster connect(ClusterOptions options, Consumer<String> printError) {
        BraidLogHandler.install(printError);
        PortCheck.requireListener(options.addresses());
        String[] addresses = options.addresses().toArray(String[]::new);
        try {
            return options.secret() instanceof SecretSetting.Present present
                    ? HazelcastCluster.of(HazelcastEngine.connect(present.secret(), addresses), present.secret())
                    : HazelcastCluster.of(HazelcastEngine.connect(addresses));
        } catch (EngineException e) {
            if (!(e.getCause() instanceof AuthenticationException)) {
                throw new EngineException("no member at " + String.join(", ", addresses)
                        + " responded; check that a member runs there and is not paused or overloaded", e);
            }
            String remedy = options.secret() instanceof SecretSetting.Present
                    ? "if the member has a different secret or none, restart it with this one, or use --secret-file or --no-secret"
                    : "copy the member's secret file to the same place on this machine, or pass a copy with --secret-file";
            throw new EngineException("no member at " + String.join(", ", addresses) + " accepted this caller, which uses "
                    + options.secret() + "; " + remedy + "; otherwise check that a member runs there and is responsive", e);
        }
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
