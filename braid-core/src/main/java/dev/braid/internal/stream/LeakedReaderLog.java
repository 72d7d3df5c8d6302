package dev.braid.internal.stream;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/**
 * Logs leaked readers, such as streams. A reader is leaked if it was neither fully consumed nor closed. The first leak for each run name is
 * logged immediately, and further leaks are logged as a count once a minute. A leak in a loop therefore does not flood the log, yet no leak
 * goes unreported.
 */
public final class LeakedReaderLog {

    static final Duration PERIOD = Duration.ofMinutes(1);

    static final LeakedReaderLog INSTANCE = new LeakedReaderLog(SystemHost.INSTANCE);

    /**
     * The maximum number of run names to count separately in one minute. The cap is needed because a program may give each run a new name.
     */
    static final int MAX_NAMES = 16;

    private final Host host;

    /** The number of leaks in the current minute that have not been logged yet, by name. */
    private final ConcurrentMap<String, Long> counts = new ConcurrentHashMap<>();

    LeakedReaderLog(Host host) {
        this.host = host;
    }

    /** Records that a run's reader was leaked and the run's tasks were cancelled. */
    void add(ReaderKind form, String run) {
        String readers = form.name() + "s of " + run;
        String key = counts.containsKey(readers) || counts.size() < MAX_NAMES ? readers : form.name() + "s of other runs";
        if (counts.merge(key, 0L, (before, _) -> before + 1) == 0) {
            scheduleReport(key, form);
            log("a {0} of {1} was neither fully consumed nor closed, so its tasks were cancelled; {2}", form.name(), run, form.advice());
        }
    }

    private void scheduleReport(String key, ReaderKind form) {
        host.schedule(PERIOD.toNanos(), () -> report(key, form));
    }

    private void report(String key, ReaderKind form) {
        if (counts.remove(key, 0L)) {
            return;
        }
        long lost = Objects.requireNonNull(counts.replace(key, 0L)); // only this timer removes the key
        scheduleReport(key, form);
        host.execute(() -> log("{0} more {1} were leaked in the last minute; {2}", lost, key, form.advice()));
    }

    private static void log(String format, Object... values) {
        System.getLogger("dev.braid").log(Level.WARNING, format, values);
    }
}
