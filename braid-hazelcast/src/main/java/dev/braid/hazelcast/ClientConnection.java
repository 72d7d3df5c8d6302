package dev.braid.hazelcast;

import com.hazelcast.client.AuthenticationException;
import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.client.config.ClientConnectionStrategyConfig.ReconnectMode;
import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.EngineException;
import dev.braid.engine.ClusterSecret;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects a client to a cluster. */
final class ClientConnection {

    /** How long Hazelcast waits for one address: its connection timeout, and the heartbeat timeout, which also limits the handshake. */
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private ClientConnection() {}

    static String clusterName(ClusterSecret secret) {
        return "braid-" + secret.deriveName("hazelcast cluster");
    }

    static HazelcastInstance open(String cluster, @Nullable ClusterSecret secret, List<String> addresses) {
        var progress = new ConnectionProgress(addresses.size());
        ClientConfig config = config(cluster, addresses);
        progress.addListenersTo(config);
        if (secret != null) {
            InstanceSetting.SECRET.put(config.getUserContext(), secret);
            restrictDeserialization(config);
        }
        HazelcastInstance client = HazelcastClient.newHazelcastClient(config);
        boolean isDerived = secret != null && cluster.endsWith(clusterName(secret)); // such a name is a credential, so messages omit it
        String problem;
        AuthenticationException cause = null;
        try {
            if (progress.await(TIMEOUT)) {
                return client;
            }
            String requirement = (isDerived ? "it was started with the same secret" : "its cluster has this name")
                    + (secret == null ? "; if the member has a cluster secret, connect with that secret" : "");
            List<String> rejecting = progress.rejectingMembers();
            if (rejecting.isEmpty()) {
                problem = "no response within " + TIMEOUT.toSeconds() + " s; check that a member is running there"
                        + (progress.isObserved() ? "" : " and that " + requirement);
            } else {
                cause = new AuthenticationException("the member at " + rejecting.getFirst() + " rejected this client");
                problem = cause.getMessage() + "; check that " + requirement;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            problem = "interrupted";
        }
        client.shutdown();
        throw new EngineException("cannot connect to the Hazelcast cluster " + (isDerived ? "named after " + secret : '"' + cluster + '"')
                + " at " + String.join(", ", addresses) + ": " + problem, cause);
    }

    /** Hazelcast deserializes a response before Braid can authenticate it. A real response is a byte array, which needs no class. */
    private static void restrictDeserialization(ClientConfig config) {
        var nothing = new JavaSerializationFilterConfig();
        nothing.getBlacklist().addPrefixes("");
        config.getSerializationConfig().setJavaSerializationFilterConfig(nothing);
        config.setClassLoader(new RestrictedClassLoader(Thread.currentThread().getContextClassLoader(), _ -> false,
                "a client from HazelcastEngine.connect", "to read objects from Hazelcast, pass your own client to HazelcastEngine.of"));
        // Authenticated results are subject only to the JVM's filter.
        InstanceSetting.TASK_FILTER.put(config.getUserContext(), TaskClassFilter.acceptingAll());
    }

    private static ClientConfig config(String cluster, List<String> addresses) {
        var config = new ClientConfig();
        config.setClusterName(cluster);
        config.getNetworkConfig().setAddresses(addresses).getAutoDetectionConfig().setEnabled(false);
        // Hazelcast's own timeout for the first connection would also end a client that has lost the cluster for that long.
        config.getConnectionStrategyConfig().setAsyncStart(true).setReconnectMode(ReconnectMode.ASYNC);
        config.getMetricsConfig().setEnabled(false);
        config.setProperty("hazelcast.client.heartbeat.interval", "1000");
        config.setProperty("hazelcast.client.heartbeat.timeout", String.valueOf(TIMEOUT.toMillis()));
        config.setProperty("hazelcast.client.invocation.timeout.seconds", "5"); // Braid repeats requests itself
        return config;
    }
}
