package dev.braid.hazelcast;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.ExecutorConfig;
import com.hazelcast.config.InvalidConfigurationException;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.partition.Partition;
import dev.braid.EngineException;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import java.io.ObjectInputFilter;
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
 * An engine that runs tasks on the members of a Hazelcast cluster. Members need this module and the task classes on their class path, and
 * the cluster secret.
 *
 * <pre>{@code
 * ClusterSecret secret = ClusterSecret.read(Path.of("/etc/braid/cluster-secret"));
 * HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(MemberConfigs.harden(Config.load(), secret));
 * HazelcastEngine cluster = HazelcastEngine.of(hazelcast, secret);
 * List<Page> pages = CRAWL.on(cluster).map(urls, Crawler::fetch);
 * }</pre>
 *
 * <p><b>Member configuration.</b> A member loads task classes with the class loader in its Hazelcast configuration. If a Java serialization
 * filter is configured, it must accept those classes and the prefix {@code dev.braid.}. A member without Braid is skipped with a warning.
 *
 * <p><b>Overhead.</b> A caller polls each member that is running its tasks about ten times per second. It occupies one platform thread
 * there, and briefly a second one while it sends more tasks. These threads belong to the executor {@value #EXECUTOR}, which has up to
 * {@value #THREADS} threads unless you configure it. Hazelcast adds little to the cost of a task in a large call, but makes each request
 * several times as expensive as Braid's own processing. Enlarge the executor if more than 500 callers share a member.
 *
 * <p><b>Security.</b> A member runs tasks only for callers that have its secret, unless it has {@linkplain MemberConfigs#withoutSecret
 * opted out}. The secret authenticates Braid's messages, but it encrypts nothing and does not protect Hazelcast's own services, so restrict
 * access to the members' ports as well. The caller's serialization filter applies to results and exceptions.
 *
 * <p><b>Out of memory.</b> A task that hits an {@code OutOfMemoryError} simply fails, but the error can also kill one of Hazelcast's I/O
 * threads. If the heap has recovered by then, the member keeps running but stops hearing from some peers, and the cluster may split
 * repeatedly. Exit instead, as {@code braid member} does, so that the tasks are rerun elsewhere and the process can be restarted. Clients
 * need the same handler, set with {@code HazelcastClient.setOutOfMemoryHandler}.
 *
 * <pre>{@code
 * Hazelcast.setOutOfMemoryHandler(new OutOfMemoryHandler() {
 *     public void onOutOfMemory(OutOfMemoryError error, HazelcastInstance[] members) {
 *         Runtime.getRuntime().halt(1);
 *     }
 * });
 * }</pre>
 *
 * <p><b>Startup warnings.</b> A member needs no JVM flags, but prints two harmless warnings without them. To silence "A terminally
 * deprecated method in sun.misc.Unsafe has been called", pass {@code --sun-misc-unsafe-memory-access=allow}, for example in
 * {@code JDK_JAVA_OPTIONS}. To silence "Hazelcast is starting in a Java modular environment", set the level of the logger
 * {@code com.hazelcast.instance.impl.HazelcastInstanceFactory} to error, or pass these flags:
 *
 * <pre>{@code
 * --add-exports java.base/jdk.internal.ref=ALL-UNNAMED
 * --add-opens java.base/java.lang=ALL-UNNAMED
 * --add-opens java.base/sun.nio.ch=ALL-UNNAMED
 * --add-opens java.management/sun.management=ALL-UNNAMED
 * --add-opens jdk.management/com.sun.management.internal=ALL-UNNAMED
 * }</pre>
 *
 * <p>This class is thread-safe.
 */
public final class HazelcastEngine extends Engine implements AutoCloseable {

    static final String EXECUTOR = "dev.braid";
    static final int THREADS = 1000;

    /** How long requests wait for {@link #configuration}. It needs the common pool, which applications may block. */
    private static final Duration MAX_CONFIGURATION_TIME = Duration.ofSeconds(1);

    /** How long a thread waits for a response: longer than Braid waits for a member, so that the response on a slow link counts. */
    private static final int MAX_WAIT_SECONDS = 15;

    private static final System.Logger LOG = System.getLogger("dev.braid.hazelcast");

    private final HazelcastInstance hazelcast;
    private final String name;
    private final boolean owned;
    private final @Nullable ObjectInputFilter resultFilter;

    /** The members as last seen by any thread. A racing write may restore an older snapshot, until the next refresh. */
    private volatile Membership membership = Membership.EMPTY;

    /** Configures the executor, which must happen before its first use. */
    private final Thread configuration;

    private HazelcastEngine(HazelcastInstance hazelcast, boolean owned) {
        this(hazelcast, InstanceSetting.SECRET.get(hazelcast.getUserContext()), owned);
    }

    private HazelcastEngine(HazelcastInstance hazelcast, @Nullable ClusterSecret secret, boolean owned) {
        super(secret);
        this.hazelcast = hazelcast;
        this.name = hazelcast.getName();
        this.owned = owned;
        this.resultFilter = TaskClassFilter.of(hazelcast);
        this.configuration = Thread.ofVirtual().name("braid-hazelcast").start(() -> configureExecutor(hazelcast));
    }

    private static void configureExecutor(HazelcastInstance hazelcast) {
        try {
            hazelcast.getConfig().addExecutorConfig(new ExecutorConfig(EXECUTOR, THREADS));
        } catch (InvalidConfigurationException e) {
            // the application has configured it otherwise
        } catch (RuntimeException e) {
            LOG.log(Level.DEBUG, "could not configure the executor " + EXECUTOR + "; using its existing configuration", e);
        }
    }

    /**
     * Returns an engine that uses the application's own Hazelcast member or client. A member also runs tasks itself, unless it is drained.
     *
     * <p>A member uses the secret that it {@linkplain MemberConfigs started with}. A client created by {@code connect} keeps its secret,
     * and any other client has none.
     *
     * @throws IllegalStateException if {@code hazelcast} is a member that has no secret and has not
     *     {@linkplain MemberConfigs#withoutSecret opted out}
     */
    public static HazelcastEngine of(HazelcastInstance hazelcast) {
        if (isMember(hazelcast)) {
            MemberServer.of(hazelcast);
        }
        return new HazelcastEngine(hazelcast, false);
    }

    /**
     * Like {@link #of(HazelcastInstance)}, but authenticates all requests and responses with {@code secret}.
     *
     * @throws IllegalStateException if {@code hazelcast} is a member that did not {@linkplain MemberConfigs#requireSecret start with} this
     *     secret. That member keeps running as it was configured, so shut it down
     */
    public static HazelcastEngine of(HazelcastInstance hazelcast, ClusterSecret secret) {
        Objects.requireNonNull(secret, "secret");
        if (isMember(hazelcast)) {
            ClusterSecret actual = InstanceSetting.SECRET.get(hazelcast.getUserContext());
            if (!secret.equals(actual)) {
                throw new IllegalStateException("the member " + hazelcast.getName() + " should require " + secret + ", but it started with "
                        + (actual == null ? "no secret" : "a different one, " + actual)
                        + "; call MemberConfigs.harden or MemberConfigs.requireSecret before Hazelcast.newHazelcastInstance");
            }
            MemberServer.of(hazelcast);
        }
        return new HazelcastEngine(hazelcast, secret, false);
    }

    /**
     * Returns an engine that uses the application's own member, and sets the member's number of slots. Call this at startup, because any
     * tasks already on the member are restarted. A {@linkplain #drain drained} member resumes accepting tasks. The member keeps its secret.
     *
     * @param slots the maximum number of tasks that the member runs concurrently for each call; the default is
     *     {@value MemberServer#DEFAULT_SLOTS}
     * @throws IllegalArgumentException if {@code slots} is less than 1, or {@code hazelcast} is a client, which runs no tasks
     * @throws IllegalStateException if the member has no secret and has not {@linkplain MemberConfigs#withoutSecret opted out}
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
                    "HazelcastEngine.of(…, " + given + "): a client runs no tasks; configure slots on the members instead");
        }
        MemberServer.setProfile(hazelcast, profile);
        return new HazelcastEngine(hazelcast, false);
    }

    private static boolean isMember(HazelcastInstance hazelcast) {
        return hazelcast.getLocalEndpoint() instanceof Member;
    }

    /**
     * Creates a client and connects it to the cluster with Hazelcast's default name, {@code dev}. The client has no secret, so it can use
     * only members that have {@linkplain MemberConfigs#withoutSecret opted out}. {@link #close} shuts the client down.
     *
     * <p>The client tries the addresses one at a time, in random order, so each unresponsive address can add 5 seconds. An address without
     * a port counts as three addresses, with the ports 5701 to 5703.
     *
     * @param addresses the addresses of one or more members, such as {@code 10.0.0.5:5701}
     * @throws EngineException if the client is still not connected after 5 seconds and has tried every address
     */
    public static HazelcastEngine connect(String... addresses) {
        return connectToCluster(Config.DEFAULT_CLUSTER_NAME, addresses);
    }

    /**
     * Connects to the cluster whose {@linkplain #clusterName name is derived from} {@code secret}, as it is for {@code braid member}
     * and {@link MemberConfigs#harden}, and authenticates all requests and responses. {@link #close} shuts the client down.
     *
     * <p>The client is meant for Braid only: Hazelcast deserializes no application classes in it. To read them from maps, pass your
     * own client to {@link #of(HazelcastInstance, ClusterSecret)}.
     *
     * @param addresses the addresses of one or more members, such as {@code 10.0.0.5:5701}
     * @throws EngineException if the client {@linkplain #connect(String...) cannot connect}, which also happens if the secret is wrong
     */
    public static HazelcastEngine connect(ClusterSecret secret, String... addresses) {
        return connectToCluster(clusterName(secret), secret, addresses);
    }

    /** Like {@link #connect(String...)}, for a cluster with another name. For more settings, use {@link #of(HazelcastInstance)}. */
    public static HazelcastEngine connectToCluster(String name, String... addresses) {
        return open(name, null, addresses);
    }

    /** Like {@link #connect(ClusterSecret, String...)}, for a cluster with a custom name, such as an application's. */
    public static HazelcastEngine connectToCluster(String name, ClusterSecret secret, String... addresses) {
        return open(name, Objects.requireNonNull(secret, "secret"), addresses);
    }

    private static HazelcastEngine open(String name, @Nullable ClusterSecret secret, String... addresses) {
        if (addresses.length == 0) {
            throw new IllegalArgumentException(
                    "HazelcastEngine.connect(): pass the address of at least one member, such as 10.0.0.5:5701");
        }
        return new HazelcastEngine(ClientConnection.open(name, secret, List.of(addresses)), true);
    }

    /**
     * Returns the cluster name that {@link MemberConfigs#harden} and {@link #connect(ClusterSecret, String...)} derive from {@code secret}.
     * The derivation is one-way. Keep the name private anyway, because it is all that Hazelcast asks of a client.
     */
    public static String clusterName(ClusterSecret secret) {
        return ClientConnection.clusterName(Objects.requireNonNull(secret, "secret"));
    }

    @Override
    protected @Nullable ObjectInputFilter resultFilter() {
        return resultFilter;
    }

    @Override
    protected List<String> members() {
        return refreshMembership().names();
    }

    private Membership refreshMembership() {
        Membership current = membership.updatedTo(hazelcast.getCluster().getMembers());
        membership = current;
        return current;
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
        Member member = memberNamed(name);
        boolean _ = configuration.join(MAX_CONFIGURATION_TIME);
        byte[] response = hazelcast.getExecutorService(EXECUTOR)
                .submitToMember(new MemberCall(request), member)
                .get(MAX_WAIT_SECONDS, TimeUnit.SECONDS);
        if (response.length == 0) { // see MemberServer.answer
            throw new EngineException(MemberServer.NEEDS_SECRET);
        }
        return response;
    }

    /** Relies on {@link #members} to keep the snapshot fresh, because a client copies its member list each time it is asked for it. */
    private Member memberNamed(String name) {
        Member known = membership.byName().get(name);
        Member member = known == null ? refreshMembership().byName().get(name) : known;
        if (member == null) {
            throw new IllegalStateException(name + " has left the cluster");
        }
        return member;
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
                        : "cannot read Braid's requests: " + text,
                thrown);
    }

    /**
     * Returns the member that owns the partition for {@code key}, as in Hazelcast's maps. A key that Hazelcast cannot serialize, such as a
     * {@code Path}, cannot be in a map, so its hash code selects the member instead.
     */
    @Override
    protected @Nullable String memberOwning(Object key) {
        Partition partition;
        try {
            partition = hazelcast.getPartitionService().getPartition(key);
        } catch (HazelcastSerializationException | StackOverflowError e) { // Compact serialization follows cyclic references forever
            return super.memberOwning(key);
        }
        Member owner = partition == null ? null : partition.getOwner();
        return owner == null ? super.memberOwning(key) : Membership.nameOf(owner); // without data no partition is assigned
    }

    /** Returns the underlying Hazelcast member or client. */
    public HazelcastInstance hazelcast() {
        return hazelcast;
    }

    /**
     * Stops the application's own member from accepting tasks, and waits for its running tasks to finish. Tasks that are still running
     * after {@code timeout} are cancelled. Cancelled and unstarted tasks run on other members. For a graceful shutdown, call this before
     * shutting the member down.
     *
     * <p>A drained member can still make calls. It stays drained until {@link #resume} or {@link #of(HazelcastInstance, int)} is called.
     *
     * <p>To drain on SIGTERM, set {@code hazelcast.shutdownhook.enabled} to {@code false}. Otherwise, Hazelcast's shutdown hook terminates
     * the member first. A member logs one warning if the hook is enabled.
     *
     * @throws IllegalStateException if this engine uses a client, which runs no tasks
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void drain(Duration timeout) throws InterruptedException {
        if (!isMember(hazelcast)) {
            throw new IllegalStateException(this + ": a client runs no tasks, so it cannot be drained; call this on a member");
        }
        MemberServer.drain(hazelcast, timeout);
    }

    /**
     * Lets a {@linkplain #drain drained} member accept tasks again, with its previous settings. If the drain is still waiting for tasks,
     * they are cancelled and restarted. A cancelled task keeps its resources until it exits. Does nothing if the member is not drained.
     *
     * @throws IllegalStateException if this engine uses a client, which runs no tasks
     */
    public void resume() {
        if (!isMember(hazelcast)) {
            throw new IllegalStateException(this + ": a client runs no tasks, so it cannot resume; call this on the drained member");
        }
        MemberServer.resume(hazelcast);
    }

    /** Shuts down the client if {@link #connect} created it. An application's own member or client keeps running. */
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
