package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The root context of the tasks that a cluster member runs for a remote caller. Those tasks cannot access the caller's rate limits. */
public final class MemberContext extends ContextNode {

    /** The advice at the end of messages about pausing, resizing or settling a rate limit on a member. */
    public static final String REMEDY =
            "run a local task under the rate, and let that task make the remote call and then pause, resize or settle the rate";

    /** The rate limits that tasks have changed, each with the name of the method that was called. */
    private final Map<RateLimiter, String> changed = new ConcurrentHashMap<>();

    public MemberContext(Host host) {
        super(host);
    }

    /** Returns the member context that encloses {@code context}, or null if there is none. */
    public static @Nullable MemberContext enclosing(ContextNode context) {
        for (ContextNode node = context; node != null; node = node.enclosingContext()) {
            if (node instanceof MemberContext member) {
                return member;
            }
        }
        return null;
    }

    /** Records that the calling code has paused or resized a rate limit. Does nothing unless that code is running on a member. */
    public static void recordChange(RateLimiter limiter, String method) {
        MemberContext member = enclosing(CurrentContext.node());
        if (member != null) {
            member.changed.putIfAbsent(limiter, method);
        }
    }

    /**
     * Logs a warning for each change of a rate limit that had no effect. The check waits until a task finishes, because the task may change
     * a rate limit first and use it afterward.
     */
    public void warnOfIgnoredChanges() {
        if (changed.isEmpty()) {
            return;
        }
        changed.forEach((limiter, method) -> {
            if (changed.remove(limiter, method) && limiter.usage().shouldWarnOfChange()) {
                BraidLog.log(Level.WARNING, method + ": a task on a cluster member changed the " + limiter
                        + ", which has no effect on callers in other JVMs; " + REMEDY, null);
            }
        });
    }
}
