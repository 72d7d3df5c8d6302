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
 * A cluster in the test's own JVM, whose members die, hang and come back on command. Functions, elements and results are serialised as for
 * a real one, so a test shows what cannot travel. In {@link VirtualTime}, lost members are noticed without waiting.
 *
 * <pre>{@code
 * VirtualTime.run(() -> {
 *     TestCluster cluster = TestCluster.of("a", "b", "c");
 *     cluster.kill("b");
 *     assertEquals(urls.size(), CRAWL.on(cluster).map(urls, Crawler::fetch).size());
 * });
 * }</pre>
 *
 * <p>A task that gives commands finds the cluster in a static field, because what it captures is serialised.
 *
 * <p>Create it in the block that uses it. Thread-safe.
 */
public final class TestCluster extends Engine {

    private static final int SLOTS = 4;

    /** How long a member that is cut off is still listed. */
    private static final long DETECTION_NANOS = 5_000_000_000L;

    private final Host host = Host.ofCaller();
    private final int slots;
    private final @Nullable ClusterSecret secret;

    /** The members that are there, in the order of their start. All callers of a cluster share it, and it guards itself. */
    private final Map<String, TestMember> members;

    /** The faulty links of this caller, by member. Guarded by this. */
    private final Map<String, FaultyLink> links = new HashMap<>();

    private TestCluster(int slots, Map<String, TestMember> members, @Nullable ClusterSecret secret) {
        super(secret);
        this.secret = secret;
        this.slots = slots;
        this.members = members;
    }

    /** Returns a cluster of members with these names and 4 slots each. */
    public static TestCluster of(String... members) {
        return ofSlots(SLOTS, members);
    }

    /**
     * Returns a cluster of members with these names.
     *
     * @param slots how many tasks of one run each member runs at once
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

    /** Returns another caller of the same members, like one in another process. */
    public TestCluster newCaller() {
        return newCaller(secret);
    }

    /** Like {@link #newCaller()}, for a caller with its own secret, or with none if {@code secret} is null. */
    public TestCluster newCaller(@Nullable ClusterSecret secret) {
        return new TestCluster(slots, members, secret);
    }

    // Commands

    /**
     * Starts a member, with this caller's secret if it has one.
     *
     * @throws IllegalArgumentException if there is one with that name
     */
    public synchronized void start(String name) {
        start(name, MemberProfile.ofSlots(slots));
    }

    /** Like {@link #start(String)}, for a member with its own slots, tags or resources. */
    public void start(String name, MemberProfile profile) {
        synchronized (members) {
            if (members.containsKey(name)) {
                throw new IllegalArgumentException("TestCluster.start(\"" + name + "\"): this member is there; kill it first");
            }
            members.put(name, new TestMember(profile, secret));
        }
    }

    /** Lets a member die: nobody hears of it again. Its tasks are interrupted, because they share the JVM with the test. */
    public void kill(String name) {
        TestMember member;
        synchronized (members) {
            member = require(name, "kill");
            members.remove(name);
        }
        member.die();
    }

    /**
     * Lets a member leave in order: it takes no more tasks, and is gone when those that run have ended, or after {@code timeout}. Blocking.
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

    /** Lets a member hang, or its network: it is still listed, but no message arrives or leaves. Its tasks go on. */
    public synchronized void hang(String name) {
        require(name, "hang").hang();
    }

    /** Cuts this caller off from a member: their messages are lost, and after 5 seconds the member is not listed here. Other callers reach it. */
    public synchronized void cut(String name) {
        require(name, "cut");
        links.put(name, new CutLink(host.nanoTime()));
    }

    /**
     * Lets the link between this caller and a member carry only {@code bytesPerSecond} in each direction. Messages on their way have timers,
     * so in virtual time wait for them before the block ends.
     *
     * @throws IllegalArgumentException if {@code bytesPerSecond} is less than 1
     */
    public synchronized void slow(String name, long bytesPerSecond) {
        if (bytesPerSecond < 1) {
            throw new IllegalArgumentException("TestCluster.slow(\"" + name + "\", " + bytesPerSecond + "): the rate must be at least 1; use cut");
        }
        require(name, "slow");
        links.put(name, new SlowLink(new Throttle(host, bytesPerSecond), new Throttle(host, bytesPerSecond)));
    }

    /** Ends {@link #hang}, so that the messages that were held back arrive, and this caller's {@link #cut} and {@link #slow}. */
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
                        "TestCluster." + method + "(\"" + name + "\"): there is no such member, but " + members.keySet());
            }
            return member;
        }
    }

    // Engine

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
        Consumer<byte[]> respond = answer -> carry(name, SlowLink::in, answer, () -> member.deliver(host, () -> response.complete(answer)));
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

    /** One direction of a slow link: messages pass one after the other. */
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
