package dev.braid.test;

import dev.braid.engine.ClusterSecret;
import dev.braid.engine.Engine;
import dev.braid.engine.MemberProfile;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * An in-process cluster that lets a test kill, hang and restart members. Functions, elements and results are serialized as on a real
 * cluster, so tests catch serialization errors. In {@link VirtualTime}, failure detection takes no real time. The cluster opens no port, so
 * it needs no secret.
 *
 * <pre>{@code
 * VirtualTime.run(() -> {
 *     TestCluster cluster = TestCluster.of("a", "b", "c");
 *     cluster.kill("b");
 *     assertEquals(urls.size(), CRAWL.on(cluster).map(urls, Crawler::fetch).size());
 * });
 * }</pre>
 *
 * <p>Create the cluster inside the block that uses it. To inject faults from within a task, keep the cluster in a static field, because
 * everything that a task captures is serialized.
 *
 * <p>This class is thread-safe.
 */
public final class TestCluster extends Engine {

    private static final int SLOTS = 4;

    /** How long a member remains in the member list after a network partition. */
    private static final long DETECTION_NANOS = 5_000_000_000L;

    private final Host host = Host.ofCaller();
    private final int slots;
    private final @Nullable ClusterSecret secret;

    /** The running members, in start order. The map is shared by all callers of a cluster and guarded by its own monitor. */
    private final Map<String, TestMember> members;

    /** The faulty links between this caller and the members, keyed by member name. Guarded by this. */
    private final Map<String, FaultyLink> links = new HashMap<>();

    private TestCluster(int slots, Map<String, TestMember> members, @Nullable ClusterSecret secret) {
        super(secret);
        this.secret = secret;
        this.slots = slots;
        this.members = members;
    }

    /** Creates a cluster with the given member names and 4 slots per member. */
    public static TestCluster of(String... members) {
        return ofSlots(SLOTS, members);
    }

    /**
     * Creates a cluster with the given member names and number of slots.
     *
     * @param slots the number of tasks that each member executes concurrently for each run
     * @throws IllegalArgumentException if {@code slots} is less than 1
     */
    public static TestCluster ofSlots(int slots, String... members) {
        return create(slots, null, members);
    }

    /** Like {@link #of}, but the members and the caller authenticate their messages with {@code secret}. */
    public static TestCluster ofSecret(ClusterSecret secret, String... members) {
        return create(SLOTS, Objects.requireNonNull(secret, "secret"), members);
    }

    private static TestCluster create(int slots, @Nullable ClusterSecret secret, String... members) {
        var cluster = new TestCluster(slots, new LinkedHashMap<>(), secret);
        for (String member : members) {
            cluster.start(member);
        }
        return cluster;
    }

    /** Returns an independent caller connected to the same members, which simulates a caller in another process. */
    public TestCluster newCaller() {
        return newCaller(secret);
    }

    /** Like {@link #newCaller()}, for a caller with its own secret, or with none if {@code secret} is null. */
    public TestCluster newCaller(@Nullable ClusterSecret secret) {
        return new TestCluster(slots, members, secret);
    }

    // Member lifecycle and fault injection

    /**
     * Starts a member, using this caller's secret, if any.
     *
     * @throws IllegalArgumentException if a member with that name already exists
     */
    public synchronized void start(String name) {
        start(name, MemberProfile.ofSlots(slots));
    }

    /** Like {@link #start(String)}, for a member with its own slots, tags or resources. */
    public void start(String name, MemberProfile profile) {
        synchronized (members) {
            if (members.containsKey(name)) {
                throw new IllegalArgumentException(
                        "TestCluster.start(\"" + name + "\"): this member is already running; kill it first");
            }
            members.put(name, new TestMember(profile, secret));
        }
    }

    /** Simulates a crash: the member never responds again. Its tasks are interrupted, because they run in the test's JVM. */
    public void kill(String name) {
        TestMember member;
        synchronized (members) {
            member = require(name, "kill");
            members.remove(name);
        }
        member.die();
    }

    /**
     * Shuts a member down gracefully. The member stops accepting tasks, and leaves the cluster when its running tasks finish or
     * {@code timeout} expires. Blocks until the member has left.
     *
     * @throws InterruptedException if the calling thread is interrupted
     */
    public void drain(String name, Duration timeout) throws InterruptedException {
        TestMember member = require(name, "drain");
        member.drain(timeout);
        synchronized (members) {
            members.remove(name, member);
        }
        member.die();
    }

    /**
     * Simulates an unresponsive member or network. The member stays in the member list and its tasks keep running, but all messages to and
     * from it are held back.
     */
    public synchronized void hang(String name) {
        require(name, "hang").hang();
    }

    /**
     * Simulates a network partition between this caller and a member. Messages between them are dropped, and the member disappears from
     * this caller's member list after 5 seconds. Other callers can still reach the member.
     */
    public synchronized void cut(String name) {
        require(name, "cut");
        links.put(name, new CutLink(host.nanoTime()));
    }

    /**
     * Throttles the link between this caller and a member to {@code bytesPerSecond} in each direction. In virtual time, wait for in-flight
     * messages to arrive before leaving the block, or their timers are reported as leaks.
     *
     * @throws IllegalArgumentException if {@code bytesPerSecond} is less than 1
     */
    public synchronized void slow(String name, long bytesPerSecond) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("TestCluster.slow(\"" + name + "\", " + bytesPerSecond + "):"
                    + " bytesPerSecond must be at least 1; use cut to drop all messages");
        }
        require(name, "slow");
        links.put(name, new SlowLink(new Throttle(host, bytesPerSecond), new Throttle(host, bytesPerSecond)));
    }

    /** Undoes {@link #hang} and delivers the held-back messages. Also undoes this caller's {@link #cut} or {@link #slow}. */
    public void resume(String name) {
        TestMember member;
        synchronized (this) {
            member = links.remove(name) == null ? require(name, "resume") : find(name);
        }
        if (member != null) {
            member.resume();
        }
    }

    private @Nullable TestMember find(String name) {
        synchronized (members) {
            return members.get(name);
        }
    }

    private TestMember require(String name, String method) {
        synchronized (members) {
            TestMember member = find(name);
            if (member == null) {
                throw new IllegalArgumentException(
                        "TestCluster." + method + "(\"" + name + "\"): no such member; the members are " + members.keySet());
            }
            return member;
        }
    }

    // Engine implementation

    @Override
    protected synchronized List<String> members() {
        synchronized (members) {
            return members.keySet().stream()
                    .filter(name -> !(links.get(name) instanceof CutLink(long since) && host.nanoTime() - since >= DETECTION_NANOS))
                    .toList();
        }
    }

    @Override
    protected CompletionStage<byte[]> send(String name, byte[] request) {
        TestMember member = find(name);
        if (member == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("there is no member " + name));
        }
        var response = new CompletableFuture<byte[]>();
        Consumer<byte[]> respond = bytes -> carry(name, SlowLink::in, bytes, () -> member.deliver(host, () -> response.complete(bytes)));
        carry(name, SlowLink::out, request, () -> member.receive(request, respond));
        return response;
    }

    private void carry(String name, Function<SlowLink, Throttle> direction, byte[] message, Runnable arrival) {
        FaultyLink link;
        synchronized (this) {
            link = links.get(name);
        }
        switch (link) {
            case null -> arrival.run();
            case SlowLink slow -> direction.apply(slow).pass(message.length, arrival);
            case CutLink _ -> {}
        }
    }

    private sealed interface FaultyLink {}

    private record CutLink(long since) implements FaultyLink {}

    private record SlowLink(Throttle out, Throttle in) implements FaultyLink {}

    /** One direction of a slow link, which transmits one message at a time. */
    private static final class Throttle {

        private final Host host;
        private final long bytesPerSecond;
        private long freeAt; // guarded by this

        Throttle(Host host, long bytesPerSecond) {
            this.host = host;
            this.bytesPerSecond = bytesPerSecond;
            this.freeAt = host.nanoTime();
        }

        synchronized void pass(int bytes, Runnable arrival) {
            long now = host.nanoTime();
            long delay = Math.max(0, freeAt - now) + bytes * 1_000_000_000L / bytesPerSecond;
            freeAt = now + delay;
            Timer _ = host.schedule(delay, arrival);
        }
    }
}
