package dev.braid.hazelcast;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.braid.engine.MemberProfile;
import dev.braid.engine.TaskServer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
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

    private static final MemberProfile DEFAULT_PROFILE = MemberProfile.ofSlots(DEFAULT_SLOTS);

    private static final String KEY = "dev.braid.hazelcast.MemberServer";

    private static final System.Logger LOG = System.getLogger("dev.braid.hazelcast");

    /** Returns the server of a member, drained or not; creates it if nobody has. */
    static TaskServer of(HazelcastInstance member) {
        return member.getUserContext().get(KEY) instanceof MemberServer server
                ? server.tasks
                : update(member, DEFAULT_PROFILE, UnaryOperator.identity()).tasks;
    }

    /** Sets the profile of a member. If its server has another or is drained, it is replaced; callers then send their tasks to the new one. */
    static void setProfile(HazelcastInstance member, MemberProfile profile) {
        update(member, profile, server ->
                server.profile.equals(profile) && !server.isDrained ? server : server.replace(member, profile, classes(member)));
    }

    /** Drains the server of a member, and closes it. It stays in its place, and refuses the tasks of later requests. */
    static void drain(HazelcastInstance member, Duration timeout) throws InterruptedException {
        TaskServer tasks = update(member, DEFAULT_PROFILE, server -> new MemberServer(server.profile, server.classes, server.tasks, true)).tasks;
        tasks.drain(timeout);
        tasks.close();
    }

    /** Replaces a drained server by a new one with its settings. */
    static void resume(HazelcastInstance member) {
        update(member, DEFAULT_PROFILE, server -> server.isDrained ? server.replace(member, server.profile, server.classes) : server);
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
        }
        return updated;
    }

    private MemberServer replace(HazelcastInstance member, MemberProfile newProfile, @Nullable ClassLoader newClasses) {
        tasks.close(); // safe inside compute(): onCancel actions run on other threads
        return start(member, newProfile, newClasses);
    }

    /** Starts the first server of a member, with one listener for it and all that replace it. */
    private static MemberServer startFirst(HazelcastInstance member, MemberProfile profile) {
        Map<String, Object> context = member.getUserContext();
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTTING_DOWN && context.get(KEY) instanceof MemberServer server) {
                server.tasks.close();
            }
        });
        return start(member, profile, classes(member));
    }

    private static void warnOfShutdownHook(HazelcastInstance member) {
        if (new HazelcastProperties(member.getConfig()).getBoolean(ClusterProperty.SHUTDOWNHOOK_ENABLED)) {
            LOG.log(Level.WARNING, "the member " + member.getName() + " has Hazelcast's shutdown hook on, so SIGTERM interrupts its tasks"
                    + " before a drain lets them end, and they run again elsewhere; set " + ClusterProperty.SHUTDOWNHOOK_ENABLED.getName()
                    + " to false in its configuration, and shut it down after HazelcastEngine.drain");
        }
    }

    private static @Nullable ClassLoader classes(HazelcastInstance member) {
        ClassLoader configured = member.getConfig().getClassLoader();
        return configured == null ? Thread.currentThread().getContextClassLoader() : configured;
    }

    private static MemberServer start(HazelcastInstance member, MemberProfile profile, @Nullable ClassLoader classes) {
        JavaSerializationFilterConfig filter = member.getConfig().getSerializationConfig().getJavaSerializationFilterConfig();
        return new MemberServer(profile, classes, new TaskServer(profile, classes, filter == null ? null : new TaskClassFilter(filter)), false);
    }
}
