package dev.braid.memory;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Simulates a heap that is too full to link a call site, which the JVM does when it first executes the site. {@link AllocationLoader}
 * inserts the calls to this class.
 */
public final class CallSites {

    private static final Set<String> LINKED = ConcurrentHashMap.newKeySet();

    /** Whether linking a lambda fails. Set by a task, and cleared by the test. */
    private static volatile boolean lambdasFail;

    /** The thread that cannot link a VarHandle call, if any. Set by that thread, and cleared by the test. */
    private static volatile @Nullable Thread varHandlesFailOn;

    private CallSites() {}

    /** For a non-capturing lambda, the JDK may wrap the {@link OutOfMemoryError} in this error. The call site then throws it forever. */
    public static void beforeLambda(String site) {
        if (lambdasFail && !LINKED.contains(site)) {
            throw new BootstrapMethodError(site);
        }
        LINKED.add(site);
    }

    public static void beforeVarHandle(String site) {
        if (Thread.currentThread() == varHandlesFailOn && !LINKED.contains(site)) {
            throw new OutOfMemoryError(site);
        }
        LINKED.add(site);
    }

    static void failNewLambdas() {
        lambdasFail = true;
    }

    static void failNewVarHandleCallsOfThisThread() {
        varHandlesFailOn = Thread.currentThread();
    }

    /** Stops injecting failures, and treats all call sites as unlinked, as in a new JVM. */
    static void reset() {
        lambdasFail = false;
        varHandlesFailOn = null;
        LINKED.clear();
    }
}
