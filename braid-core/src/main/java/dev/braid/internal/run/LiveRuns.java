package dev.braid.internal.run;

import dev.braid.Context;
import dev.braid.RunInfo;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Waiter;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.IntrusiveList;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The runs in this JVM that have not finished. The runs are striped across several lists by calling thread, so that threads rarely contend.
 * Nested runs are listed too, because an uncancellable context does not track its nested runs.
 */
public final class LiveRuns {

    // The polling interval of a thread that waits for several runs.
    private static final long FIRST_PAUSE_NANOS = 1_000_000;
    private static final long LONGEST_PAUSE_NANOS = 50_000_000;

    private static final int STRIPES = 64;
    private static final Stripe[] ALL = new Stripe[STRIPES];

    static {
        for (int i = 0; i < STRIPES; i++) {
            ALL[i] = new Stripe();
        }
    }

    /**
     * A list of runs, guarded by its own monitor. The padding comes after the lock word and the list's fields, and prevents false sharing
     * with the next stripe.
     */
    @SuppressWarnings("unused")
    private static final class Stripe extends IntrusiveList<LiveRun> {
        private long p0, p1, p2, p3, p4, p5, p6, p7, p8, p9, p10, p11, p12, p13, p14;
    }

    private LiveRuns() {}

    static void add(LiveRun run) {
        Stripe stripe = stripeOf(run);
        synchronized (stripe) {
            stripe.add(run);
        }
    }

    /** Removes a run, if it is listed. */
    static void remove(LiveRun run) {
        Stripe stripe = stripeOf(run);
        synchronized (stripe) {
            stripe.remove(run);
        }
    }

    /** Describes all live runs, the oldest first. */
    public static List<RunInfo> describeAll() {
        return describe(all());
    }

    /** Returns how many runs are live. */
    public static int count() {
        return all().size();
    }

    /** Returns how many tasks of live runs are running. */
    public static int runningTasks() {
        return all().stream().mapToInt(LiveRun::runningTasks).sum();
    }

    /** Waits up to {@code timeout} for all runs in {@code context} to finish, and returns the runs that are still live. */
    public static List<RunInfo> join(Context context, Duration timeout) throws InterruptedException {
        Objects.requireNonNull(context, "context");
        return describe(awaitNone(() -> all().stream().filter(run -> run.isCalledIn(context)).toList(), timeout));
    }

    /** Waits up to {@code timeout} for {@code pending} to return an empty list, and returns its last result. */
    public static <T> List<T> awaitNone(Supplier<List<T>> pending, Duration timeout) throws InterruptedException {
        Host host = CurrentContext.host();
        long end = host.nanoTime() + Durations.nanos(timeout);
        long pause = FIRST_PAUSE_NANOS;
        while (true) {
            List<T> live = pending.get();
            long left = end - host.nanoTime();
            if (live.isEmpty() || left <= 0) {
                return live;
            }
            new Waiter().awaitNanos(Math.min(pause, left)); // polls, so that a finishing run does not pay for signaling
            pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS);
        }
    }

    /** Cancels the run with the given ID. Returns false if that run is not live or was already cancelled. */
    public static boolean cancel(long id, Throwable cause) {
        return all().stream().filter(run -> run.id() == id).anyMatch(run -> run.cancel(cause));
    }

    private static Stripe stripeOf(LiveRun run) {
        return ALL[(int) run.caller.threadId() & (STRIPES - 1)];
    }

    /** Describes the given runs, the oldest first. */
    public static List<RunInfo> describe(List<LiveRun> runs) {
        return runs.stream().map(LiveRun::info).sorted(Comparator.comparing(RunInfo::age).reversed()).toList();
    }

    /** Returns all live runs. Not an atomic snapshot. */
    public static List<LiveRun> all() {
        List<LiveRun> all = new ArrayList<>();
        for (Stripe stripe : ALL) {
            synchronized (stripe) {
                for (LiveRun run = stripe.first(); run != null; run = stripe.next(run)) {
                    all.add(run);
                }
            }
        }
        return all;
    }
}
