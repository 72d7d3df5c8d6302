package dev.braid.cli.run;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.braid.EngineException;
import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.ClusterOptions;
import dev.braid.cli.cluster.ClusterProvider;
import dev.braid.cli.cluster.MemberSettings;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.cli.cluster.ProcessHost;
import dev.braid.cli.cluster.RunningMember;
import dev.braid.cli.console.Version;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;

/**
 * Provides a single-member cluster in this JVM that becomes unreachable after two job attempts. Fetching a large output always fails. A job
 * that contains the word {@code poison} kills the member, which is then replaced.
 */
public final class FaultyClusterProvider implements ClusterProvider {

    /** Makes {@code --cluster} use this provider until the result is closed. */
    static AutoCloseable install(Path directory) throws IOException {
        try (var jar = new JarOutputStream(Files.newOutputStream(directory.resolve("provider.jar")))) {
            jar.putNextEntry(new JarEntry("META-INF/services/" + ClusterProvider.class.getName()));
            jar.write(FaultyClusterProvider.class.getName().getBytes(ISO_8859_1));
        }
        System.setProperty("braid.cluster", directory.toString());
        return () -> System.clearProperty("braid.cluster");
    }

    @Override
    public Cluster connect(ClusterOptions options, Consumer<String> printError) {
        return new FaultyCluster();
    }

    @Override
    public RunningMember start(MemberSettings settings, Consumer<String> printError) {
        throw new UnsupportedOperationException();
    }

    private static final class FaultyCluster implements Cluster {

        private final ProcessHost host = ProcessHost.start(1, Bytes.of(Command.SCRATCH.toString()), Duration.ofMinutes(1));
        private final TaskServer server = TaskServer.withoutSecret(MemberProfile.ofSlots(1), FaultyCluster.class.getClassLoader(), null);
        private final AtomicInteger callsLeft = new AtomicInteger(3); // one access check and two job attempts
        private final AtomicInteger port = new AtomicInteger(1);

        private final Engine engine = new Engine() {
            @Override
            protected List<String> members() {
                return List.of("host:" + port);
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                if (new String(request, ISO_8859_1).contains("poison")) {
                    port.incrementAndGet();
                    return CompletableFuture.failedFuture(new IOException("connection reset"));
                }
                return server.answer(request);
            }
        };

        FaultyCluster() {
            host.setAddress("host:1");
        }

        @Override
        public List<Member> members() {
            return List.of(new Member("host:" + port, 1, Version.number(), List.of()));
        }

        @Override
        public Engine engine() {
            if (callsLeft.decrementAndGet() < 0) {
                throw new EngineException("no member is left"); // a real engine would first wait for the member timeout
            }
            return engine;
        }

        @Override
        public byte[] ask(String member, OutputRequest request) throws IOException {
            throw new IOException("the member has left the cluster");
        }

        @Override
        public void close() {
            server.close();
            host.close();
        }
    }
}
