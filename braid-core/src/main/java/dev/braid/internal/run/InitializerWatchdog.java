package dev.braid.internal.run;

import dev.braid.internal.host.BraidLog;
import dev.braid.internal.host.FullHeap;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.text.Durations;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Logs a warning when a static initializer deadlocks with tasks. This class decides when to look for an {@link InitializerDeadlock}.
 *
 * <p>One timer serves the whole JVM while any run is live, so a call costs only one extra volatile read. This is not a {@code Watchdog},
 * whose checks run on the timer thread: capturing a stack can block, so this class's checks run on a callback thread, one after another.
 *
 * <p>A thread that waits for a class is {@code RUNNABLE}, and so is a thread in a tight loop. Only CPU time tells the two apart,
 * and {@code java.base} measures CPU time only for the whole process. So a check draws no conclusion unless the process has been idle since
 * the previous check. If the process has been idle, the check records the <em>stalled</em> threads. A worker is stalled if it appears to be
 * running. The probe, a virtual thread that does nothing, is stalled if it has not been scheduled. Healthy programs rarely have stalled
 * threads. All stacks are captured only if a run has outlasted its grace period and a thread has stayed stalled for half of that period.
 * The other half allows for the JIT compiler, which keeps a new JVM busy. The wait doubles before each further capture, so an initializer
 * that is merely slow causes few captures.
 *
 * <p>Since JDK 26, a virtual thread that waits for a class is usually unmounted, and only its stack distinguishes it from a thread that
 * waits for a socket. Capturing those stacks in every check would be expensive, so they are captured only for runs started by a static
 * initializer.
 */
final class InitializerWatchdog implements Runnable {

    /** The minimum interval between checks. It is long enough to measure CPU time, which has a resolution of 10 to 16 ms. */
    private static final long MIN_PERIOD_NANOS = 500_000_000;

    private static final long MAX_PERIOD_NANOS = 5_000_000_000L;

    /**
     * The period is a tenth of the oldest run's age, plus {@link #PERIOD_NANOS_PER_THREAD} per inspected thread. The sum is clamped between
     * the minimum and maximum periods.
     */
    private static final int AGE_DIVISOR = 10;

    /** The time added to the period for each inspected thread. This is several hundred times the cost of inspecting a parked thread. */
    private static final long PERIOD_NANOS_PER_THREAD = 100_000;

    /**
     * The minimum duration of a stall. However short the grace period, three checks must agree, because a single check may catch a thread
     * in a short burst of work.
     */
    private static final long MIN_STALL_NANOS = 2 * MIN_PERIOD_NANOS;

    /** The process is idle if it uses less than a twentieth of one core. */
    private static final int IDLE_DIVISOR = 20;

    private static final Host HOST = SystemHost.INSTANCE;

    /**
     * Whether a check is scheduled or running. Set by a thread that has registered a run. A check that finds no live runs clears this flag,
     * and then looks for runs again in case one has just started.
     */
    private static final AtomicBoolean WATCHING = new AtomicBoolean();

    private final Set<String> reportedClasses = new HashSet<>();

    /** Whether each run's caller was in a static initializer at the first inspection. Weak keys avoid retaining finished runs. */
    private final Map<LiveRun, Boolean> calledByInitializer = new WeakHashMap<>();

    private @Nullable Thread probe;

    /** The CPU time of the process at the end of the previous check; null if unknown. */
    private @Nullable Duration cpuTime;

    private long periodNanos = MIN_PERIOD_NANOS;

    /** The threads that have been stalled in every check during the last {@link #stalledNanos} of process idle time. */
    private final Set<Thread> stalled = new HashSet<>();

    private long stalledNanos;
    private long backoffNanos;

    private InitializerWatchdog() {}

    /** Called after a run on {@code host} has been added to {@link LiveRuns}. Runs in virtual time are not watched. */
    static void watch(Host host) {
        if (!WATCHING.get() && host == HOST && WATCHING.compareAndSet(false, true)) {
            try {
                new InitializerWatchdog().scheduleCheck();
            } catch (Throwable _) {
                WATCHING.set(false); // the run must not fail just because memory or a timer thread is unavailable
            }
        }
    }

    private void scheduleCheck() {
        // Schedule this object rather than a lambda, because bootstrapping a lambda would add milliseconds to the first Braid call.
        HOST.schedule(periodNanos, this);
    }

    @Override
    public void run() {
        SystemHost.runOffTimer(this::check);
    }

    private void check() {
        if (FullHeap.isMemoryShort()) {
            // A check could fill the heap, or permanently break a class by failing to initialize it. The next run restarts the watchdog.
            WATCHING.set(false);
            return;
        }
        try {
            List<LiveRun> runs = liveRuns();
            if (runs.isEmpty()) {
                WATCHING.set(false);
                liveRuns().stream().findAny().ifPresent(run -> watch(run.host()));
                return;
            }
            long inspected = wasIdle() ? inspect(runs) : 0;
            if (probe == null || !probe.isAlive()) {
                probe = HOST.threads("").newThread(() -> {});
                probe.start();
            }
            long age = runs.stream().mapToLong(InitializerWatchdog::ageOf).max().orElseThrow();
            periodNanos = Math.clamp(age / AGE_DIVISOR + inspected * PERIOD_NANOS_PER_THREAD, MIN_PERIOD_NANOS, MAX_PERIOD_NANOS);
            cpuTime = processCpuTime();
            scheduleCheck();
        } catch (Throwable _) {
            WATCHING.set(false); // the next run restarts the watchdog
        }
    }

    private static List<LiveRun> liveRuns() {
        return LiveRuns.all().stream().filter(run -> run.host() == HOST).toList();
    }

    private static long ageOf(LiveRun run) {
        return HOST.nanoTime() - run.progress().startedAt();
    }

    private boolean wasIdle() {
        Duration now = processCpuTime();
        return cpuTime != null && now != null && now.minus(cpuTime).toNanos() < periodNanos / IDLE_DIVISOR;
    }

    private static @Nullable Duration processCpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElse(null);
    }

    /** Looks for stalled threads and reports any deadlock. Returns the number of threads inspected. */
    private long inspect(List<LiveRun> runs) {
        Set<Thread> found = new HashSet<>(probe != null && probe.isAlive() ? List.of(probe) : List.of());
        boolean starved = !found.isEmpty();
        long requiredNanos = Long.MAX_VALUE;
        long inspected = 0;
        for (LiveRun run : runs) {
            List<Thread> threads = run.threads().toList();
            inspected += threads.size();
            boolean stalls = found.addAll(threads.stream().filter(thread -> mayAwaitClass(thread, run)).toList()) || starved;
            long graceNanos = Durations.nanos(run.progress().plan().threads().interruption().grace());
            if (stalls && ageOf(run) >= graceNanos) {
                requiredNanos = Math.min(requiredNanos, graceNanos / 2);
            }
        }
        stalled.retainAll(found);
        stalledNanos += periodNanos;
        if (stalled.isEmpty()) {
            restart(found, MIN_STALL_NANOS);
        } else if (stalledNanos >= Math.max(requiredNanos, backoffNanos)) {
            InitializerDeadlock.find(runs, stalled, stalled.contains(probe)).ifPresent(this::report);
            restart(found, 2 * stalledNanos);
        }
        return inspected;
    }

    private boolean mayAwaitClass(Thread worker, LiveRun run) {
        return InitializerDeadlock.mayBeUnmountedForClass(worker)
                ? isWithinInitializer(run) && InitializerDeadlock.isUnmountedForClass(worker)
                : InitializerDeadlock.mayAwaitClass(worker);
    }

    private boolean isWithinInitializer(LiveRun run) {
        for (LiveRun call = run; call != null; call = call.outer()) {
            if (calledByInitializer.computeIfAbsent(call, key -> InitializerDeadlock.isInitializing(key.caller))) {
                return true;
            }
        }
        return false;
    }

    private void restart(Set<Thread> found, long backoffNanos) {
        stalled.addAll(found);
        stalledNanos = 0;
        this.backoffNanos = backoffNanos;
    }

    /** Logs on a thread of its own, because the logging backend may be waiting for the same class. */
    private void report(InitializerDeadlock deadlock) {
        if (reportedClasses.addAll(deadlock.classes())) {
            HOST.executeBlocking("braid-warning", () -> BraidLog.log(Level.WARNING, deadlock.message(), null));
        }
    }
}
