package dev.braid.hazelcast;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.Partition;
import dev.braid.EngineException;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A Hazelcast cluster whose members run tasks. Members need only this module and the classes of the tasks on their class path.
 *
 * <pre>{@code
 * HazelcastEngine cluster = HazelcastEngine.of(hazelcast);
 * List<Page> pages = CRAWL.on(cluster).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <p><b>Configuration of members.</b> They find the classes of tasks with the class loader of their configuration. If that has a filter for
 * Java serialisation, it must accept {@code dev.braid.} and these classes. Each caller needs one or two threads of the executor {@value
 * #EXECUTOR}, which has {@value #THREADS} if it is not configured.
 *
 * <p>Thread-safe.
 */
public final class HazelcastEngine extends Engine implements AutoCloseable {

    static final String EXECUTOR = "dev.braid";
    static final int THREADS = 1000;

    /** How long requests wait for {@link #configuration}. It needs the common pool, which applications may block. */
    private static final Duration MAX_CONFIGURATION_TIME = Duration.ofSeconds(1);

    /** How long a thread waits for an answer: longer than Braid waits for a member, so that the answer on a slow link counts. */
    private static final int MAX_WAIT_SECONDS = 15;

    private static final System.Logger LOG = System.getLogger("dev.braid.hazelcast");

    private final HazelcastInstance hazelcast;
    private final String name;
    private final boolean owned;

    /** Configures the executor, which must happen before its first use. */
    private final Thread configuration;

    private HazelcastEngine(HazelcastInstance hazelcast, boolean owned) {
        this.hazelcast = hazelcast;
        this.name = hazelcast.getName();
        this.owned = owned;
        this.configuration = Thread.ofVirtual().name("braid-hazelcast").start(() -> configureExecutor(hazelcast));
    }

    private static void configureExecutor(HazelcastInstance hazelcast) {
        try {
            hazelcast.getConfig().addExecutorConfig(new ExecutorConfig(EXECUTOR, THREADS));
        } catch (InvalidConfigurationException e) {
            // the application has configured it otherwise
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "the executor " + EXECUTOR + " keeps its configuration", e);
        }
    }

    /** Returns the cluster of an application's own member or client. Such a member runs tasks too, unless it is drained. */
    public static HazelcastEngine of(HazelcastInstance hazelcast) {
        if (isMember(hazelcast)) {
            MemberServer.of(hazelcast);
        }
        return new HazelcastEngine(hazelcast, false);
    }

    /**
     * Returns the cluster of an application's own member, and sets how many tasks that member runs. Call it when the member starts: tasks
     * that are there already begin again. A {@linkplain #drain drained} member takes tasks again.
     *
     * @param slots how many tasks of one call the member runs at once; {@value MemberServer#DEFAULT_SLOTS} if this is not called
     * @throws IllegalArgumentException if {@code slots} is less than 1, or {@code hazelcast} is a client, which runs no tasks
     */
    public static HazelcastEngine of(HazelcastInstance hazelcast, int slots) {
        if (slots < 1) {
            throw new IllegalArgumentException("HazelcastEngine.of(…, " + slots + "): a member must have at least 1 slot");
        }
        return of(hazelcast, MemberProfile.ofSlots(slots), String.valueOf(slots));
    }

    /** Like {@link #of(HazelcastInstance, int)}, for a member with tags or resources. */
    public static HazelcastEngine of(HazelcastInstance hazelcast, MemberProfile profile) {
        return of(hazelcast, profile, profile.toString());
    }

    private static HazelcastEngine of(HazelcastInstance hazelcast, MemberProfile profile, String given) {
        if (!isMember(hazelcast)) {
            throw new IllegalArgumentException(
                    "HazelcastEngine.of(…, " + given + "): a client runs no tasks; leave out the slots, and set them at the members");
        }
        MemberServer.setProfile(hazelcast, profile);
        return new HazelcastEngine(hazelcast, false);
    }

    private static boolean isMember(HazelcastInstance hazelcast) {
        return hazelcast.getLocalEndpoint() instanceof Member;
    }

    /**
     * Connects to the cluster {@code dev}, as Hazelcast names it by default, with a client of its own. {@link #close} ends that client.
     *
     * @param addresses of one or more members, such as {@code 10.0.0.5:5701}
     * @throws EngineException if none of them answers within 5 seconds
     */
    public static HazelcastEngine connect(String... addresses) {
        return connectToCluster(Config.DEFAULT_CLUSTER_NAME, addresses);
    }

    /** As {@link #connect}, to a cluster with another name. For more settings, give a client of your own to {@link #of(HazelcastInstance)}. */
    public static HazelcastEngine connectToCluster(String name, String... addresses) {
        if (addresses.length == 0) {
            throw new IllegalArgumentException("HazelcastEngine.connect(): needs the address of a member, such as 10.0.0.5:5701");
        }
        return new HazelcastEngine(ClientConnection.open(name, List.of(addresses)), true);
    }

    @Override
    protected List<String> members() {
        return hazelcast.getCluster().getMembers().stream().map(HazelcastEngine::name).toList();
    }

    private static String name(Member member) {
        Address address = member.getAddress();
        return address.getHost() + ":" + address.getPort();
    }

    @Override
    protected CompletionStage<byte[]> send(String member, byte[] request) {
        var response = new CompletableFuture<byte[]>();
        // A thread of its own, because Hazelcast may block the sender, and calls callbacks in the common pool.
        Thread.ofVirtual().name("braid-hazelcast").start(() -> {
            try {
                response.complete(call(member, request));
            } catch (ExecutionException e) {
                response.completeExceptionally(explain(Objects.requireNonNullElse(e.getCause(), e)));
            } catch (InterruptedException | TimeoutException | RuntimeException | OutOfMemoryError e) {
                response.completeExceptionally(e);
            }
        });
        return response;
    }

    private byte[] call(String name, byte[] request) throws InterruptedException, ExecutionException, TimeoutException {
        for (Member member : hazelcast.getCluster().getMembers()) {
            if (name(member).equals(name)) {
                boolean _ = configuration.join(MAX_CONFIGURATION_TIME);
                return hazelcast.getExecutorService(EXECUTOR)
                        .submitToMember(new MemberCall(request), member)
                        .get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
            }
        }
        throw new IllegalStateException(name + " has left the cluster");
    }

    /** A member that lacks Braid cannot read the request. Other such errors, as for lack of memory, pass. */
    private static Throwable explain(Throwable thrown) {
        String text = String.valueOf(thrown.getMessage());
        if (!(thrown instanceof HazelcastSerializationException) || !text.contains(MemberCall.class.getName())) {
            return thrown;
        }
        return new EngineException(
                text.contains(ClassNotFoundException.class.getName())
                        ? "does not have Braid on its class path; add braid-hazelcast there"
                        : "cannot read the requests of Braid: " + text,
                thrown);
    }

    /** Returns the member with the partition of {@code key}, as for the keys of Hazelcast's maps. */
    @Override
    protected @Nullable String memberOwning(Object key) {
        Partition partition = hazelcast.getPartitionService().getPartition(key);
        Member owner = partition == null ? null : partition.getOwner();
        return owner == null ? super.memberOwning(key) : name(owner); // without data no partition is assigned
    }

    /** Returns the member or client that this uses. */
    public HazelcastInstance hazelcast() {
        return hazelcast;
    }

    /**
     * Has an application's own member take no more tasks, and waits until those that run there have ended. Those that have not after
     * {@code timeout} are cancelled; like those that have not begun, they run elsewhere. Call it before the member is shut down.
     *
     * <p>The member can still make calls. It stays drained until {@link #resume} or {@link #of(HazelcastInstance, int)} is called. To drain
     * on SIGTERM, set {@code hazelcast.shutdownhook.enabled} to {@code false}: Hazelcast's hook would end the member first.
     *
     * @throws IllegalStateException if this uses a client, which runs no tasks
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void drain(Duration timeout) throws InterruptedException {
        if (!isMember(hazelcast)) {
            throw new IllegalStateException(this + ": a client runs no tasks that could be drained");
        }
        MemberServer.drain(hazelcast, timeout);
    }

    /**
     * Has a {@linkplain #drain drained} member take tasks again, with the settings that it had. If the drain is still waiting for tasks,
     * they are cancelled and begin again. Does nothing if the member is not drained.
     *
     * @throws IllegalStateException if this uses a client, which runs no tasks
     */
    public void resume() {
        if (!isMember(hazelcast)) {
            throw new IllegalStateException(this + ": a client runs no tasks, so it cannot resume; call this at the drained member");
        }
        MemberServer.resume(hazelcast);
    }

    /** Ends the client that {@link #connect} has created. An application's own member or client stays as it is. */
    @Override
    public void close() {
        if (owned) {
            hazelcast.shutdown();
        }
    }

    @Override
    public String toString() {
        return "HazelcastEngine[" + name + "]";
    }
}
