package dev.braid.internal.limit;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The root context of the tasks that a cluster member runs for a remote caller. Those tasks cannot access the caller's rate limits. */
public final class MemberContext extends ContextNode {

    /** The advice at the end of messages about pausing or settling a rate limit on a member. */
    public static final String REMEDY =
            "run a local task under the rate, and let that task make the remote call and then pause or settle the rate";

    private final Set<RateLimiter> paused = ConcurrentHashMap.newKeySet();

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

    /** Records that the calling code has paused a rate limit. Does nothing unless that code is running on a member. */
    public static void recordPause(RateLimiter limiter) {
        MemberContext member = enclosing(CurrentContext.node());
        if (member != null) {
            member.paused.add(limiter);
        }
    }

    /**
     * Logs a warning for each {@code Rate.pause} call that had no effect. The check waits until a task finishes, because the task may pause
     * a rate limit first and use it afterward.
     */
    public void warnOfIgnoredPauses() {
        if (paused.isEmpty()) {
            return;
        }
        for (RateLimiter limiter : List.copyOf(paused)) {
            if (paused.remove(limiter) && limiter.usage().shouldWarnOfPause()) {
                BraidLog.log(Level.WARNING, "Rate.pause: a task on a cluster member paused the " + limiter
                        + ", which has no effect on callers in other JVMs; " + REMEDY, null);
            }
        }
    }
}
