package dev.braid.hazelcast;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.braid.engine.ClusterSecret;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The task server of a member. It is kept in the user context of the member, where requests find it.
 *
 * @param classes finds the classes of tasks
 * @param isDrained whether a drain has begun. Such a server never takes tasks again; only a new one does
 */
record MemberServer(MemberProfile profile, @Nullable ClassLoader classes, TaskServer tasks, boolean isDrained) {

    static final int DEFAULT_SLOTS = 64;

    /** Follows the name of a member in a message. */
    static final String NEEDS_SECRET = "has no cluster secret, so it runs no tasks; start it with MemberConfigs.harden or requireSecret (in"
            + " Spring Boot, set braid.cluster.secret-file to a file with the output of openssl rand -hex 32), or let anyone who can"
            + " connect run code there with MemberConfigs.withoutSecret (braid.cluster.no-secret=true)";

    private static final MemberProfile DEFAULT_PROFILE = MemberProfile.ofSlots(DEFAULT_SLOTS);

    private static final String KEY = "dev.braid.hazelcast.MemberServer";
    private static final String REFUSAL_LOGGED = KEY + ".refusalLogged";

    private static final System.Logger LOG = System.getLogger("dev.braid.hazelcast");

    /** Logs only the warning about a missing secret, so that a program with its own warning can turn this one off. */
    private static final System.Logger SECRET_LOG = System.getLogger("dev.braid.hazelcast.secret");

    /**
     * Answers a request. A member that has no secret and has not opted out has no server, and leaves the request unread. Its response is
     * empty, unlike any server's. An exception would not do, because Hazelcast logs each one.
     */
    static CompletionStage<byte[]> answer(HazelcastInstance member, byte[] request) {
        if (member.getUserContext().get(KEY) instanceof MemberServer server) {
            return server.tasks.answer(request);
        }
        if (mayRunTasks(member)) {
            return of(member).answer(request);
        }
        if (member.getUserContext().putIfAbsent(REFUSAL_LOGGED, true) == null) {
            LOG.log(Level.WARNING, "rejected a request (logged only once): the member " + member.getName() + " " + NEEDS_SECRET);
        }
        return CompletableFuture.completedFuture(new byte[0]);
    }

    /** Reads the opt-out from the configuration rather than from the member's copy of it, because it may be set after startup. */
    private static boolean mayRunTasks(HazelcastInstance member) {
        return InstanceSetting.SECRET.get(member.getUserContext()) != null || MemberConfigs.isWithoutSecret(member.getConfig());
    }

    /** Returns the server of a member, drained or not; creates it if nobody has. */
    static TaskServer of(HazelcastInstance member) {
        return member.getUserContext().get(KEY) instanceof MemberServer server
                ? server.tasks
                : update(member, UnaryOperator.identity()).tasks;
    }

    /** Sets the profile of a member. If its server has another or is drained, it is replaced; callers then send their tasks to the new one. */
    static void setProfile(HazelcastInstance member, MemberProfile profile) {
        update(member, profile, server ->
                server.profile.equals(profile) && !server.isDrained ? server : server.replace(member, profile, classes(member)));
    }

    /** Drains the server of a member, and closes it. It stays in its place, and refuses the tasks of later requests. */
    static void drain(HazelcastInstance member, Duration timeout) throws InterruptedException {
        TaskServer tasks = update(member, server -> new MemberServer(server.profile, server.classes, server.tasks, true)).tasks;
        tasks.drain(timeout);
        tasks.close();
    }

    /** Replaces a drained server by a new one with its settings. */
    static void resume(HazelcastInstance member) {
        update(member, server -> server.isDrained ? server.replace(member, server.profile, server.classes) : server);
    }

    private static MemberServer update(HazelcastInstance member, UnaryOperator<MemberServer> change) {
        return update(member, Objects.requireNonNullElse(InstanceSetting.PROFILE.get(member.getUserContext()), DEFAULT_PROFILE), change);
    }

    /** Changes the server of a member atomically. A member without a server first gets one with {@code profile}. */
    private static MemberServer update(HazelcastInstance member, MemberProfile profile, UnaryOperator<MemberServer> change) {
        var isFirst = new AtomicBoolean();
        var updated = (MemberServer) member.getUserContext().compute(KEY, (_, known) -> {
            isFirst.set(known == null);
            return change.apply(known instanceof MemberServer server ? server : startFirst(member, profile));
        });
        if (isFirst.get()) {
            warnOfShutdownHook(member); // outside compute(), where a slow logging back end would block every request
            warnOfMissingSecret(member);
        }
        return updated;
    }

    /** Safe inside compute(): the onCancel actions of the old server's tasks run on other threads. */
    private MemberServer replace(HazelcastInstance member, MemberProfile newProfile, @Nullable ClassLoader newClasses) {
        return new MemberServer(newProfile, newClasses, tasks.restart(newProfile, newClasses, TaskClassFilter.of(member)), false);
    }

    /** Starts the first server of a member, with one listener for it and all that replace it. */
    private static MemberServer startFirst(HazelcastInstance member, MemberProfile profile) {
        if (!mayRunTasks(member)) {
            throw new IllegalStateException("the member " + member.getName() + " " + NEEDS_SECRET);
        }
        Map<String, Object> context = member.getUserContext();
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTTING_DOWN && context.get(KEY) instanceof MemberServer server) {
                server.tasks.close();
            }
        });
        ClassLoader classes = classes(member);
        TaskClassFilter filter = TaskClassFilter.of(member);
        ClusterSecret secret = InstanceSetting.SECRET.get(context);
        var tasks = secret == null ? TaskServer.withoutSecret(profile, classes, filter) : new TaskServer(profile, classes, filter, secret);
        return new MemberServer(profile, classes, tasks, false);
    }

    private static void warnOfShutdownHook(HazelcastInstance member) {
        if (new HazelcastProperties(member.getConfig()).getBoolean(ClusterProperty.SHUTDOWNHOOK_ENABLED)) {
            LOG.log(Level.WARNING, "the member " + member.getName() + " has Hazelcast's shutdown hook enabled, so SIGTERM interrupts its"
                    + " tasks before it can be drained, and they are rerun elsewhere; set "
                    + ClusterProperty.SHUTDOWNHOOK_ENABLED.getName()
                    + " to false in its configuration, and shut it down after HazelcastEngine.drain");
        }
    }

    private static void warnOfMissingSecret(HazelcastInstance member) {
        if (InstanceSetting.SECRET.get(member.getUserContext()) == null) {
            SECRET_LOG.log(Level.WARNING, "the member " + member.getName() + " runs without a cluster secret, so anyone who can connect to "
                    + Membership.nameOf(member.getCluster().getLocalMember()) + ", including other users of this machine, can run code"
                    + " in this process; to prevent that, replace MemberConfigs.withoutSecret with harden or requireSecret (in Spring Boot,"
                    + " braid.cluster.no-secret with braid.cluster.secret-file)");
        }
    }

    private static @Nullable ClassLoader classes(HazelcastInstance member) {
        ClassLoader forTasks = InstanceSetting.TASK_LOADER.get(member.getUserContext());
        ClassLoader configured = forTasks == null ? member.getConfig().getClassLoader() : forTasks;
        return configured == null ? Thread.currentThread().getContextClassLoader() : configured;
    }
}
