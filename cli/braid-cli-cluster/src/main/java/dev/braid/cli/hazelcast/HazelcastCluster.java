package dev.braid.cli.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.engine.ClusterSecret;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A Hazelcast client connection. Members started by {@code braid member} publish their slots, version and tags as attributes. */
record HazelcastCluster(HazelcastEngine engine, SignedOutput.Transport<OutputRequest> outputs) implements Cluster {

    static final String SLOTS = "braid.slots";
    static final String VERSION = "braid.version";
    static final String TAGS = "braid.tags";

    /** Separate from the executor that runs the library's tasks, so that tasks cannot starve output requests. */
    private static final String EXECUTOR = "dev.braid.cli";

    private static final int MAX_WAIT_SECONDS = 10;

    static HazelcastCluster of(HazelcastEngine engine) {
        return new HazelcastCluster(engine, (member, request) -> submit(engine.hazelcast(), member, new OutputCall(request)));
    }

    static HazelcastCluster of(HazelcastEngine engine, ClusterSecret secret) {
        var outputs = new SignedOutput.Client(secret, (member, bytes) -> submit(engine.hazelcast(), member, new SignedOutputCall(bytes)));
        return new HazelcastCluster(engine, outputs);
    }

    @Override
    public List<Member> members() {
        return engine.hazelcast().getCluster().getMembers().stream().map(HazelcastCluster::member).toList();
    }

    private static Member member(com.hazelcast.cluster.Member member) {
        String slots = member.getAttribute(SLOTS);
        String version = member.getAttribute(VERSION);
        String tags = member.getAttribute(TAGS);
        return new Member(
                address(member),
                slots == null ? 0 : Integer.parseInt(slots),
                version == null ? "" : version,
                tags == null || tags.isEmpty() ? List.of() : List.of(tags.split(",", -1)));
    }

    static String address(com.hazelcast.cluster.Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    @Override
    public byte[] ask(String address, OutputRequest request) throws IOException {
        return outputs.send(address, request);
    }

    private static byte[] submit(HazelcastInstance client, String address, Callable<byte[]> call) throws IOException {
        for (com.hazelcast.cluster.Member member : client.getCluster().getMembers()) {
            if (address(member).equals(address)) {
                return submit(client, member, call);
            }
        }
        throw new IOException("the member has left the cluster");
    }

    private static byte[] submit(HazelcastInstance client, com.hazelcast.cluster.Member member, Callable<byte[]> call) throws IOException {
        try {
            return client.getExecutorService(EXECUTOR).submitToMember(call, member).get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause instanceof IllegalStateException ? cause.getMessage() : String.valueOf(cause), e);
        } catch (TimeoutException e) {
            throw new IOException("no response within " + MAX_WAIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // unexpected, because callers are shielded from cancellation
            throw new IOException("interrupted", e);
        } catch (RuntimeException e) {
            throw new IOException(e.toString(), e);
        }
    }

    @Override
    public void close() {
        engine.close();
    }
}
