package dev.braid.engine;

import dev.braid.EngineException;
import dev.braid.internal.remote.Cluster;
import dev.braid.internal.remote.Rendezvous;
import dev.braid.internal.remote.Transport;
import dev.braid.internal.text.ElementText;
import dev.braid.internal.wire.RequestSigner;
import java.io.ObjectInputFilter;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A cluster whose members run tasks, as in {@code CRAWL.on(engine).map(urls, Crawler::fetch)}. Create one engine per cluster and reuse it.
 * This class is thread-safe.
 *
 * <p><b>To integrate another kind of cluster</b>, extend this class and implement {@link #members} and {@link #send}. On each member, pass
 * incoming requests to a {@link TaskServer}. Braid tolerates lost, duplicated and delayed messages. If the cluster stores data, also
 * override {@link #memberOwning}. To restrict the classes of results, override {@link #resultFilter}.
 *
 * <p>Pass the same {@link ClusterSecret} to the constructors of the engine and the servers. Authentication adds 65 bytes to a request,
 * 33 bytes to a response, and one round trip on first contact with a member.
 */
public abstract class Engine {

    private final RequestSigner signer;

    private final Cluster cluster = new Cluster(new Transport() {
        @Override
        public List<String> members() {
            return Engine.this.members();
        }

        @Override
        public CompletionStage<byte[]> send(String member, byte[] request) {
            return signer.send(member, request);
        }

        @Override
        public @Nullable String ownerOf(Object key) {
            return Engine.this.memberOwning(key);
        }

        @Override
        public @Nullable ObjectInputFilter resultFilter() {
            return Engine.this.resultFilter();
        }
    });

    /** Creates an engine without a secret, which can use only servers from {@link TaskServer#withoutSecret}. */
    protected Engine() {
        this(null);
    }

    /**
     * Creates an engine that can use only members whose {@link TaskServer} has the same secret.
     *
     * @param secret authenticates all requests and responses; null for none
     */
    @SuppressWarnings("this-escape") // the signer does not call this engine until the first request
    protected Engine(@Nullable ClusterSecret secret) {
        this.signer = new RequestSigner(ClusterSecret.taskKey(secret), this::send, member -> members().contains(member));
    }

    /**
     * Returns the names of the current members, such as {@code 10.0.0.5:5701}. A restarted member may reuse its old name. This method is
     * called several times per second while tasks are running, so it must be fast.
     */
    protected abstract List<String> members();

    /**
     * Sends a request to a member and returns the response from its {@link TaskServer}. This method must not block. The returned stage
     * fails if the member is unreachable. The stage may also complete late or never, in which case Braid sends another request.
     *
     * <p>Fail the stage with an {@link EngineException} to indicate that the member cannot run any tasks. Braid puts the member's name in
     * front of the exception's message, so use wording such as "does not have Braid".
     */
    protected abstract CompletionStage<byte[]> send(String member, byte[] request);

    /**
     * Returns the member that owns the data for {@code key}, or null if there is none. This method may block. The default implementation
     * selects a member by the key's hash code, so equal keys map to the same member. A key moves only when its owner leaves or a new
     * member takes it over.
     */
    protected @Nullable String memberOwning(Object key) {
        return Rendezvous.choose(key, members(), member -> member).orElse(null);
    }

    /**
     * Returns the deserialization filter for task results and exceptions, or null for none, which is the default. The JVM's filter
     * ({@code jdk.serialFilter}) applies as well, and either can reject a class. This method is invoked for every cluster call, so it must
     * be fast.
     */
    protected @Nullable ObjectInputFilter resultFilter() {
        return null;
    }

    /**
     * Groups keys by the name of the member that currently owns their data, preserving the order of the keys. Combine this with
     * {@link RemoteFanOut#withAffinity} to run one task per member. Each task then reads all of its member's keys locally:
     *
     * <pre>{@code
     * SUMS.on(cluster).<List<String>>withAffinity(List::getFirst).map(cluster.groupByOwner(ids), Orders::sum);
     * }</pre>
     *
     * <p>The owner of a key is determined as for {@code withAffinity}, which describes how {@code byte[]} keys are compared.
     *
     * @throws EngineException if the cluster has no members
     */
    public final <K> Map<String, List<K>> groupByOwner(Collection<? extends K> keys) {
        Map<String, List<K>> groups = new LinkedHashMap<>();
        for (K key : keys) {
            String owner = memberOwning(Objects.requireNonNull(key, "key"));
            if (owner == null) {
                throw new EngineException("a key" + ElementText.asideOf(key) + " has no owner because the cluster has no members");
            }
            groups.computeIfAbsent(owner, _ -> new ArrayList<>()).add(key);
        }
        return groups;
    }

    final Cluster cluster() {
        return cluster;
    }
}
