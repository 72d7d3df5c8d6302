package dev.braid.cli.cluster;

import dev.braid.cli.process.ProcessSpec;
import dev.braid.cli.process.Sink;
import dev.braid.cli.process.SpawnException;
import dev.braid.cli.task.ProcessRunner;
import dev.braid.cli.text.Bytes;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * Simulates a cluster run to train the startup cache. The member is an in-process fake, because a real member would take seconds to start,
 * and any local user could run commands through its port.
 */
public final class ClusterTraining {

    private static final Cluster.Member MEMBER = new Cluster.Member("training", 1, "", List.of());
    private static final Duration GRACE = Duration.ofSeconds(1);

    private ClusterTraining() {}

    /** Runs one process through the library's remote protocol, then trains the provider. Blocks until done. */
    public static void run(Bytes temporaryFolder) throws SpawnException, InterruptedException, IOException {
        try (ProcessHost host = ProcessHost.start(MEMBER.slots(), temporaryFolder, GRACE);
                ProcessRunner runner = RemoteProcessRunner.of(
                        new LocalCluster(), Optional.empty(), MEMBER.version(), Optional.empty(), GRACE, Optional.empty(), _ -> {})) {
            host.setAddress(MEMBER.address());
            Sink nowhere = (_, _) -> {};
            runner.run(new ProcessSpec(List.of(Bytes.of("echo")), Map.of("BRAID_SEQ", "1")), nowhere, nowhere, new ProcessHost.StartedProcess());
        }
        ClusterLoader.provider().train();
    }

    /** A cluster whose only member is this process. */
    private static final class LocalCluster implements Cluster {

        /** A throwaway secret. The user's real secret must not be used, because other users can read the cache. */
        private final ClusterSecret secret = ClusterSecret.of(ClusterSecret.generateText());

        private final TaskServer server =
                new TaskServer(MemberProfile.ofSlots(MEMBER.slots()), ClusterTraining.class.getClassLoader(), null, secret);
        private final Engine engine = new Engine(secret) {
            @Override
            protected List<String> members() {
                return List.of(MEMBER.address());
            }

            @Override
            protected CompletionStage<byte[]> send(String member, byte[] request) {
                return server.answer(request);
            }
        };

        @Override
        public List<Member> members() {
            return List.of(MEMBER);
        }

        @Override
        public Engine engine() {
            return engine;
        }

        @Override
        public byte[] ask(String member, OutputRequest request) throws IOException {
            return request.answer();
        }

        @Override
        public void close() {
            server.close();
        }
    }
}
