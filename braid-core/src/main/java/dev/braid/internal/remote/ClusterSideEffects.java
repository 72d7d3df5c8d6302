package dev.braid.internal.remote;

import dev.braid.internal.host.BraidLog;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the side effects of a change to the {@link Cluster}, so that they can be applied after the cluster's lock is released. */
final class ClusterSideEffects {

    final Set<MemberLink> touched = new LinkedHashSet<>();
    final List<Runnable> actions = new ArrayList<>(0);
    final Set<RemoteRun> resized = new LinkedHashSet<>();
    final List<CapacitySource> deferring = new ArrayList<>(0);

    /** Records that a request may need to be sent to the member. */
    void markRequestDue(MemberLink link) {
        touched.add(link);
    }

    /** Records that the run's capacity for in-flight tasks must be recomputed. */
    void resize(RemoteRun run) {
        resized.add(run);
    }

    /** Records that the run's deferred tasks must be reconsidered, because the owners of their keys may now have capacity. */
    void resumeDeferred(RemoteRun run) {
        CapacitySource source = run.source();
        if (source != null && run.defersByOwner()) {
            deferring.add(source);
        }
    }

    void warn(String text) {
        actions.add(() -> BraidLog.log(Level.WARNING, text, null));
    }
}
