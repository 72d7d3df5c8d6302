package dev.braid.internal.remote;

import dev.braid.internal.host.BraidLog;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** What remains to be done after a change of the {@link Cluster}, without its lock. */
final class Changes {

    final Set<MemberLink> touched = new LinkedHashSet<>();
    final List<Runnable> actions = new ArrayList<>(0);
    final Set<RemoteRun> resized = new LinkedHashSet<>();
    final List<CapacitySource> deferring = new ArrayList<>(0);

    /** A request to the member may be due. */
    void touch(MemberLink link) {
        touched.add(link);
    }

    /** The run may have another number of tasks at its members. */
    void resize(RemoteRun run) {
        resized.add(run);
    }

    /** The owners of keys may have room for more of the run's deferred tasks. */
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
