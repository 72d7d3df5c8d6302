package dev.braid.test.internal;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.invoke.VarHandle;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Creates virtual threads with a custom scheduler. The JDK has no public API for that, so this needs
 * {@code --add-opens java.base/java.lang=ALL-UNNAMED}.
 */
final class VirtualThreads {

    private static final @Nullable MethodHandle NEW;
    private static final @Nullable Exception MISSING;

    static {
        MethodHandle found = null;
        Exception missing = null;
        try {
            found = MethodHandles.privateLookupIn(Thread.class, MethodHandles.lookup())
                    .findStatic(
                            Class.forName("java.lang.ThreadBuilders"),
                            "newVirtualThread",
                            MethodType.methodType(
                                    Thread.class, Executor.class, String.class, int.class, Runnable.class));
        } catch (ReflectiveOperationException e) {
            missing = e;
        }
        NEW = found;
        MISSING = missing;
    }

    /** The JDK flag that marks a blocked thread whose monitor has been released, or null if this JDK has no such flag. */
    private static final @Nullable VarHandle ON_WAITING_LIST = findWaitingListFlag();

    /** The value of {@code Thread.NO_INHERIT_THREAD_LOCALS}, which stops a new thread from inheriting thread-locals. */
    private static final int INHERITS_NOTHING = 1 << 2;

    private VirtualThreads() {}

    /**
     * Creates an unstarted virtual thread.
     *
     * @param scheduler receives the thread's continuation whenever the thread can run, and must run the continuation on a platform thread
     */
    static Thread unstarted(Executor scheduler, String name, Runnable work) {
        if (NEW == null) {
            throw new IllegalStateException(explanation(MISSING, VirtualThreads.class.getModule()), MISSING);
        }
        try {
            return (Thread) NEW.invoke(scheduler, name, INHERITS_NOTHING, work);
        } catch (Throwable t) {
            throw new AssertionError("JDK " + Runtime.version() + " could not create a virtual thread with a custom scheduler", t);
        }
    }

    /**
     * Returns whether the JDK is about to resume a virtual thread that was blocked on a monitor, now that the monitor has been released.
     * The thread's state is still {@code BLOCKED} at that point, so the state does not reveal this.
     */
    static boolean isUnblocking(Thread thread) {
        return ON_WAITING_LIST != null && (boolean) ON_WAITING_LIST.getVolatile(thread);
    }

    private static @Nullable VarHandle findWaitingListFlag() {
        try {
            Class<?> type = Class.forName("java.lang.VirtualThread");
            return MethodHandles.privateLookupIn(type, MethodHandles.lookup()).findVarHandle(type, "onWaitingList", boolean.class);
        } catch (ReflectiveOperationException e) {
            return null;
        }
    }

    /**
     * Returns a message that explains why the module {@code here} cannot use a custom scheduler. It advises either opening
     * {@code java.lang} or using a different JDK.
     */
    static String explanation(@Nullable Exception missing, Module here) {
        if (!(missing instanceof IllegalAccessException)) {
            return "virtual time: JDK " + Runtime.version() + " has no ThreadBuilders.newVirtualThread(Executor, String, int, Runnable),"
                    + " which Braid needs to schedule threads; use JDK 25, which this version of Braid is tested with";
        }
        String option = "--add-opens java.base/java.lang=" + (here.isNamed() ? here.getName() : "ALL-UNNAMED");
        return """
                virtual time: scheduling virtual threads requires access to JDK internals; add this flag to the command line of \
                the JVM that runs the tests:
                    %1$s
                Maven, in the maven-surefire-plugin configuration: <argLine>%1$s</argLine>
                Gradle: tasks.test { jvmArgs("%2$s") }"""
                .formatted(option, option.replace(' ', '='));
    }
}
