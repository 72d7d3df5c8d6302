package dev.braid.internal.remote;

import dev.braid.internal.host.BraidLog;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;

/** What remains to be done after a change of the {@link Cluster}, without its lock. */
final class Changes {

    final List<MemberLink> touched = new ArrayList<>(1);
    final List<Runnable> actions = new ArrayList<>(0);
    final List<RemoteRun> resized = new ArrayList<>(0);

    /** A request to the member may be due. */
    void touch(MemberLink link) {
        if (!touched.contains(link)) {
            touched.add(link);
        }
    }

    /** The run may have another number of tasks at its members. */
    void resize(RemoteRun run) {
        if (!resized.contains(run)) {
            resized.add(run);
        }
    }

    void warn(String text) {
        actions.add(() -> BraidLog.log(Level.WARNING, text, null));
    }
}
