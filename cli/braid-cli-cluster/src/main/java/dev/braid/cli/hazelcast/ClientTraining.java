package dev.braid.cli.hazelcast;

import com.hazelcast.client.HazelcastClient;
import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.core.HazelcastInstance;
import dev.braid.engine.ClusterSecret;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;

/** Starts and ends a client, for the start-up cache. It connects to a port of this process that never answers. */
final class ClientTraining {

    private static final int TIMEOUT_MILLIS = 30_000;

    private ClientTraining() {}

    static void run() throws IOException {
        try (ServerSocket port = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
            port.setSoTimeout(TIMEOUT_MILLIS);
            String address = port.getInetAddress().getHostAddress() + ":" + port.getLocalPort();
            PortCheck.requireListener(List.of(address));
            port.accept().close();
            ClusterSecret secret = ClusterSecret.of(ClusterSecret.generateText());
            HazelcastInstance client =
                    HazelcastClient.newHazelcastClient(config(address).setClusterName(HazelcastEngine.clusterName(secret)));
            try (Socket connection = port.accept();
                    HazelcastCluster cluster = HazelcastCluster.of(HazelcastEngine.of(client, secret), secret)) {
                connection.setSoTimeout(TIMEOUT_MILLIS);
                connection.getInputStream().read(); // the client has begun to introduce itself
                cluster.members();
            } finally {
                client.shutdown();
            }
        }
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream())) {
            out.writeObject(new byte[0]); // as in each request: the version of its class is a digest, which loads the security providers
        }
    }

    private static ClientConfig config(String address) {
        ClientConfig config = new ClientConfig();
        config.getNetworkConfig().addAddress(address).getAutoDetectionConfig().setEnabled(false);
        config.getConnectionStrategyConfig().setAsyncStart(true);
        config.getMetricsConfig().setEnabled(false);
        return config;
    }
}
