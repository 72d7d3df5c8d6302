package dev.braid.hazelcast;

import com.hazelcast.config.JavaSerializationFilterConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import dev.braid.engine.TaskServer;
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
        Map<String, Object> context = member.getUserContext();
        member.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.SHUTTING_DOWN && context.get(KEY) instanceof MemberServer server) {
                server.tasks.close();
            }
        });
        return start(member, slots, classes(member));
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
