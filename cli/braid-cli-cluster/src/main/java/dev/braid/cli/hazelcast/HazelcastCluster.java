package dev.braid.cli.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import dev.braid.cli.cluster.Cluster;
import dev.braid.cli.cluster.OutputRequest;
import dev.braid.hazelcast.HazelcastEngine;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** A client of a cluster. Members that {@code braid member} has started say what they are in their attributes. */
record HazelcastCluster(HazelcastEngine engine) implements Cluster {

    static final String SLOTS = "braid.slots";
    static final String VERSION = "braid.version";
    static final String TAGS = "braid.tags";

    /** Not the executor of the library's tasks, so that those never keep outputs from being fetched. */
    private static final String EXECUTOR = "dev.braid.cli";

    private static final int MAX_WAIT_SECONDS = 10;

    private HazelcastInstance hazelcast() {
        return engine.hazelcast();
    }

    @Override
    public List<Member> members() {
        return hazelcast().getCluster().getMembers().stream().map(HazelcastCluster::member).toList();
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
        for (com.hazelcast.cluster.Member member : hazelcast().getCluster().getMembers()) {
            if (address(member).equals(address)) {
                return ask(member, request);
            }
        }
        throw new IOException("it has left the cluster");
    }

    private byte[] ask(com.hazelcast.cluster.Member member, OutputRequest request) throws IOException {
        try {
            return hazelcast().getExecutorService(EXECUTOR)
                    .submitToMember(new OutputCall(request), member)
                    .get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw new IOException(cause instanceof IllegalStateException ? cause.getMessage() : String.valueOf(cause), e);
        } catch (TimeoutException e) {
            throw new IOException("no answer for " + MAX_WAIT_SECONDS + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // callers are in a shield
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
