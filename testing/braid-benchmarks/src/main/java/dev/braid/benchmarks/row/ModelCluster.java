package dev.braid.benchmarks.row;

import dev.braid.FanOut;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.RemoteFanOut;
import dev.braid.engine.TaskServer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A cluster of real task servers in this JVM, in real time and without sockets. */
final class ModelCluster extends Engine implements AutoCloseable {

    private final List<String> names;
    private final Map<String, TaskServer> servers = new HashMap<>();
    private final LongAdder requests = new LongAdder();

    ModelCluster(int members, MemberProfile profile, @Nullable ClusterSecret secret) {
        super(secret);
        names = IntStream.range(0, members).mapToObj(i -> "node-" + i + ":5701").toList();
        ClassLoader classes = ModelCluster.class.getClassLoader();
        names.forEach(name -> servers.put(
                name, secret == null ? TaskServer.withoutSecret(profile, classes, null) : new TaskServer(profile, classes, null, secret)));
    }

    RemoteFanOut policy() {
        return FanOut.unlimited().on(this);
    }

    int size() {
        return names.size();
    }

    long requests() {
        return requests.sum();
    }

    @Override
    protected List<String> members() {
        return names;
    }

    /** Uses a virtual thread for each request, as the Hazelcast engine does. */
    @Override
    protected CompletionStage<byte[]> send(String member, byte[] request) {
        requests.increment();
        TaskServer server = Objects.requireNonNull(servers.get(member));
        return CompletableFuture.supplyAsync(() -> server.answer(request).toCompletableFuture().join(), Thread::startVirtualThread);
    }

    @Override
    public void close() {
        servers.values().forEach(TaskServer::close);
    }
}
