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

/** Starts and shuts down a client to train the startup cache. The client connects to an unresponsive port of this process. */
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
                connection.getInputStream().read(); // waits for the client's handshake to start
                cluster.members();
            } finally {
                client.shutdown();
            }
        }
        try (ObjectOutputStream out = new ObjectOutputStream(OutputStream.nullOutputStream())) {
            // Every request serializes a byte array. Computing its serialVersionUID needs a digest, which loads the security providers.
            out.writeObject(new byte[0]);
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
