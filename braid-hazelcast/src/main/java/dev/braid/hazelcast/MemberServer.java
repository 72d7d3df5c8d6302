package dev.braid.hazelcast;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import com.hazelcast.spi.properties.ClusterProperty;
import com.hazelcast.spi.properties.HazelcastProperties;
import dev.braid.engine.TaskServer;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The task server of a member. It is kept in the user context of the member, where requests find it.
 *
 * @param slots how many tasks of one run it runs at once
 * @param classes finds the classes of tasks
 * @param isDrained whether a drain has begun. Such a server never takes tasks again; only a new one does
 */
record MemberServer(int slots, @Nullable ClassLoader classes, TaskServer tasks, boolean isDrained) {

    static final int DEFAULT_SLOTS = 64;

    private static final String KEY = "dev.braid.hazelcast.MemberServer";

    private static final System.Logger LOG = System.getLogger("dev.braid.hazelcast");

    /** Returns the server of a member, drained or not; creates it if nobody has. */
    static TaskServer of(HazelcastInstance member) {
        return ((MemberServer) member.getUserContext().computeIfAbsent(KEY, _ -> startFirst(member, DEFAULT_SLOTS))).tasks;
    }

    /** Sets the slots of a member. If its server has others or is drained, it is replaced; callers then send their tasks to the new one. */
    static void setSlots(HazelcastInstance member, int slots) {
        update(member, slots, server -> server.slots == slots && !server.isDrained ? server : server.replace(member, slots, classes(member)));
    }

    /** Drains the server of a member, and closes it. It stays in its place, and refuses the tasks of later requests. */
    static void drain(HazelcastInstance member, Duration timeout) throws InterruptedException {
        TaskServer tasks = update(member, DEFAULT_SLOTS, server -> new MemberServer(server.slots, server.classes, server.tasks, true)).tasks;
        tasks.drain(timeout);
        tasks.close();
    }

    /** Replaces a drained server by a new one with its settings. */
    static void resume(HazelcastInstance member) {
        update(member, DEFAULT_SLOTS, server -> server.isDrained ? server.replace(member, server.slots, server.classes) : server);
    }

    /** Changes the server of a member atomically. A member without a server first gets one with {@code slots}. */
    private static MemberServer update(HazelcastInstance member, int slots, UnaryOperator<MemberServer> change) {
        return (MemberServer) member.getUserContext()
                .compute(KEY, (_, known) -> change.apply(known instanceof MemberServer server ? server : startFirst(member, slots)));
    }

    private MemberServer replace(HazelcastInstance member, int newSlots, @Nullable ClassLoader newClasses) {
        tasks.close();
        return start(member, newSlots, newClasses);
    }

    /** Starts the first server of a member, with one listener for it and all that replace it. */
    private static MemberServer startFirst(HazelcastInstance member, int slots) {
        warnOfShutdownHook(member);
        Map<String, Object> context = member.getUserContext();
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTTING_DOWN && context.get(KEY) instanceof MemberServer server) {
                server.tasks.close();
            }
        });
        return start(member, slots, classes(member));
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

    private static MemberServer start(HazelcastInstance member, int slots, @Nullable ClassLoader classes) {
        JavaSerializationFilterConfig filter = member.getConfig().getSerializationConfig().getJavaSerializationFilterConfig();
        return new MemberServer(slots, classes, new TaskServer(slots, classes, filter == null ? null : new TaskClassFilter(filter)), false);
    }
}
