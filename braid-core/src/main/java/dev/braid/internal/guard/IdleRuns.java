package dev.braid.internal.guard;

import dev.braid.RunInfo;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.ReaderActivity;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Finds the runs that cannot continue until outside code acts, which it may do only in a later phase of a shutdown. Such a run is a stream
 * that nobody reads, or a call whose threads all wait for channels or for one another. It is idle once every check for a second has found
 * it in that state, because a reader or sender may be away briefly.
 */
final class IdleRuns {

    private static final long IDLE_NANOS = Duration.ofSeconds(1).toNanos();
    private static final String BRAID_PREFIX = RunInfo.class.getPackageName() + ".";
    private static final String CHANNEL_PREFIX = BRAID_PREFIX + "channel.";

    /** The runs that the previous check found inactive. */
    private Map<LiveRun, Inactivity> inactive = Map.of();

    private record Inactivity(long sinceNanos, long readerMark) {}

    /** Checks {@code runs}, which must include their nested runs, at the time {@code now} in nanoseconds. Returns the idle ones. */
    synchronized List<LiveRun> among(List<LiveRun> runs, long now) {
        Map<LiveRun, Inactivity> found = new HashMap<>();
        runs.stream().collect(Collectors.groupingBy(IdleRuns::outermostOf)).forEach((call, family) -> {
            if (waitsOnlyForChannels(family)) {
                found.put(call, inactive.getOrDefault(call, new Inactivity(now, 0)));
            }
        });
        for (LiveRun run : runs) {
            ReaderActivity reader = run.reader();
            if (reader != null && !found.containsKey(run)) {
                Inactivity last = inactive.get(run);
                found.put(run, last != null && reader.isIdleSince(last.readerMark()) ? last : new Inactivity(now, reader.mark()));
            }
        }
        inactive = found;
        return runs.stream().filter(run -> found.containsKey(run) && now - found.get(run).sinceNanos() >= IDLE_NANOS).toList();
    }

    private static LiveRun outermostOf(LiveRun run) {
        LiveRun outermost = run;
        for (LiveRun outer = run.outer(); outer != null; outer = outer.outer()) {
            outermost = outer;
        }
        return outermost;
    }

    /** A {@link Waiter} counts as work, because it waits for something that will happen, such as a backoff, a permit or a remote task. */
    private static boolean waitsOnlyForChannels(List<LiveRun> family) {
        List<String> blockers = family.stream()
                .flatMap(LiveRun::neededThreads)
                .filter(Thread::isAlive) // the thread that started a stage may have exited
                .map(LockSupport::getBlocker)
                .map(blocker -> blocker == null || blocker instanceof Waiter ? "" : blocker.getClass().getName())
                .toList();
        return blockers.stream().allMatch(name -> name.startsWith(BRAID_PREFIX))
                && blockers.stream().anyMatch(name -> name.startsWith(CHANNEL_PREFIX));
    }
}
