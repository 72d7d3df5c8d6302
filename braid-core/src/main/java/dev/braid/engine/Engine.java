package dev.braid.engine;

import dev.braid.EngineException;
import dev.braid.internal.context.SafeText;
import dev.braid.internal.remote.Cluster;
import dev.braid.internal.remote.Rendezvous;
import dev.braid.internal.remote.Transport;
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
 * A cluster whose members run tasks: {@code CRAWL.on(engine).map(urls, Crawler::fetch)}. Create one for each cluster, and keep it.
 * Thread-safe.
 *
 * <p><b>To connect Braid with another cluster</b>, extend this class. It needs only to list the members and to carry messages to them,
 * where a {@link TaskServer} answers. Braid notices lost and repeated messages.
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

    /** Creates an engine without a secret. It can use only members that have none. */
    protected Engine() {
        this(null);
    }

    /**
     * Creates an engine that can use only members whose {@link TaskServer} has the same secret.
     *
     * @param secret authenticates all requests and responses; null for none
     */
    @SuppressWarnings("this-escape") // the signer calls nothing before the first request
    protected Engine(@Nullable ClusterSecret secret) {
        this.signer = new RequestSigner(ClusterSecret.taskKey(secret), this::send, member -> members().contains(member));
    }

    /**
     * Returns the names of the members that are there now, such as {@code 10.0.0.5:5701}. A member that has died and come back may have its
     * old name. Called several times a second while tasks run, so it must be quick.
     */
    protected abstract List<String> members();

    /**
     * Sends a request to a member, and returns the response of its {@link TaskServer}. Must not block. The stage fails if the member cannot
     * be reached. It may be completed late or never; then Braid sends another request.
     *
     * <p>A stage that fails with an {@link EngineException} says that the member can run no task at all. The message continues a sentence
     * that begins with the member: "does not have Braid".
     */
    protected abstract CompletionStage<byte[]> send(String member, byte[] request);

    /**
     * Returns the member that owns the data of {@code key}; null if there is none. May block. By default the hash code of the key decides, so
     * that equal keys have the same member for as long as that is there.
     */
    protected @Nullable String memberOwning(Object key) {
        return Rendezvous.choose(key, members(), member -> member).orElse(null);
    }

    /**
     * Returns the deserialization filter for the results and exceptions of tasks; by default null, for none. The JVM's filter ({@code
     * jdk.serialFilter}) applies as well, and either can reject a class. Called for each call, so it must be quick.
     */
    protected @Nullable ObjectInputFilter resultFilter() {
        return null;
    }

    /**
     * Returns the keys in groups, in their order, by the name of the member that owns their data now. With {@link RemoteFanOut#withAffinity},
     * one task at each member then reads all its keys there.
     *
     * <pre>{@code
     * SUMS.on(cluster).<List<String>>withAffinity(List::getFirst).map(cluster.groupByOwner(ids), Orders::sum);
     * }</pre>
     *
     * @throws EngineException if the cluster has no member
     */
    public final <K> Map<String, List<K>> groupByOwner(Collection<? extends K> keys) {
        Map<String, List<K>> groups = new LinkedHashMap<>();
        for (K key : keys) {
            String owner = memberOwning(Objects.requireNonNull(key, "key"));
            if (owner == null) {
                throw new EngineException("the key " + SafeText.brief(key) + " has no owner because the cluster has no members");
            }
            groups.computeIfAbsent(owner, _ -> new ArrayList<>()).add(key);
        }
        return groups;
    }

    final Cluster cluster() {
        return cluster;
    }
}
