package dev.braid.internal.form;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.Host;
import dev.braid.internal.text.SafeText;
import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Logs the failures of optional parts that a fallback would hide. Each kind of failure is logged at most once a minute for a part, and for
 * only a few parts, because their names may be dynamic. A kind consists of the exception's classes and the place where it was thrown, so
 * an outage cannot use up the quota of a bug. Messages are ignored, because they may contain IDs.
 */
final class PartFailureLog {

    /** Shared by all calls, because a policy may be built for a single call. */
    static final PartFailureLog INSTANCE = new PartFailureLog();

    private static final long INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int PARTS_PER_KIND = 5;
    private static final int MAX_KINDS = 512;
    private static final int MAX_CAUSES = 8;
    private static final Pattern JDK_CLASS = Pattern.compile("(java|jdk|sun)\\.");

    /**
     * Consists of names, to avoid retaining class loaders.
     *
     * @param clock identifies the host, because each test in virtual time has a clock of its own
     */
    private record FailureKind(List<String> classes, String place, int clock) {}

    private static final class Interval {

        final Set<Integer> loggedParts = new HashSet<>();
        long start;
        long unlogged;
    }

    /** The least recently seen kind comes first. */
    @GuardedBy("this")
    private final SequencedMap<FailureKind, Interval> intervals = new LinkedHashMap<>(16, 0.75f, true);

    private PartFailureLog() {}

    void log(Host host, String run, PartFork<?> part, Throwable failure) {
        long unlogged = admit(kindOf(failure, host), Objects.hash(run, part.name()), host.nanoTime());
        if (unlogged >= 0) {
            String count = unlogged == 0 ? "" : "; " + unlogged + " more since the last warning";
            BraidLog.log(Level.WARNING, run + ": optional " + part.describe() + " failed, and nothing checked its outcome()"
                    + " (logged at most once a minute" + count + ")", failure);
        }
    }

    /** Returns how many failures of this kind were omitted since the last warning, or -1 if this one is omitted too. */
    private synchronized long admit(FailureKind kind, int part, long now) {
        Interval interval = intervals.computeIfAbsent(kind, _ -> new Interval());
        if (intervals.size() > MAX_KINDS) {
            intervals.pollFirstEntry();
        }
        if (interval.loggedParts.isEmpty() || now - interval.start >= INTERVAL_NANOS) {
            interval.loggedParts.clear();
            interval.start = now;
        }
        if (interval.loggedParts.size() == PARTS_PER_KIND || !interval.loggedParts.add(part)) {
            interval.unlogged++;
            return -1;
        }
        long unlogged = interval.unlogged;
        interval.unlogged = 0;
        return unlogged;
    }

    private static FailureKind kindOf(Throwable failure, Host host) {
        List<String> classes = new ArrayList<>();
        Throwable root = failure;
        for (Throwable next = failure; next != null && classes.size() < MAX_CAUSES; next = SafeText.cause(next)) {
            classes.add(next.getClass().getName());
            root = next;
        }
        return new FailureKind(classes, placeOf(root), System.identityHashCode(host));
    }

    /** Skips the JDK's frames, because {@code requireNonNull} or {@code parseInt} would make different bugs look alike. */
    private static String placeOf(Throwable failure) {
        for (StackTraceElement frame : SafeText.stack(failure)) {
            if (!JDK_CLASS.matcher(frame.getClassName()).lookingAt()) {
                return frame.getClassName() + "." + frame.getMethodName() + ":" + frame.getLineNumber();
            }
        }
        return "";
    }
}
