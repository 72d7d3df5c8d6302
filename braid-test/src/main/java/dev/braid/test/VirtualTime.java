package dev.braid.test;

import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.internal.host.Host;
import dev.braid.internal.host.SystemHost;
import dev.braid.test.internal.ForwardingHost;
import dev.braid.test.internal.Seeds;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.Nullable;

/**
 * Runs a block of code in virtual time. The clock is frozen while any thread is runnable, and then jumps to the next timer, so deadlines,
 * timeouts and {@link dev.braid.Context#sleep} expire in order without taking real time. Threads run one at a time, in an interleaving (a
 * <em>schedule</em>) determined by a seed. Different seeds explore different schedules, and the same seed reproduces a run.
 *
 * <pre>{@code
 * VirtualTime.run(() -> {
 *     assertThrows(DeadlineExceededException.class, () -> CRAWL.map(urls, this::fetch));
 *     assertEquals(Duration.ofSeconds(30), VirtualTime.elapsed());
 * });
 * }</pre>
 *
 * <p><b>Seeds.</b> If the block throws, its exception is rethrown with a {@linkplain Throwable#getSuppressed() suppressed} exception that
 * reports the seed. To reproduce the failure, pass that seed to {@link #withSeed}, or set the {@code braid.seed} system property, which
 * applies to every run without an explicit seed. By default, each run gets a new seed.
 *
 * <p>For repeatable builds, set the {@code braid.seed.base} system property to any number. All seeds are then derived from that number, and
 * {@link #explore} still runs all its schedules. Every call to {@link #run} then uses the same seed, so use {@link #explore} instead of a
 * loop.
 *
 * <p><b>Leaks and deadlocks.</b> The run fails with an {@link AssertionError} if the block finishes while a timer is pending, or while a
 * thread created by Braid or {@link #threads()} is still waiting. It also fails on deadlock: the block has not finished, but no thread is
 * runnable and no timer is pending. The error includes the threads' stack traces.
 *
 * <p><b>Limitations.</b> Virtual time covers the threads that Braid starts and Braid's own waits. A thread switch happens only when the
 * current thread blocks, exits, calls {@link Thread#yield()} or starts a thread, so data races go undetected. In addition:
 *
 * <ul>
 * <li>{@link Thread#sleep}, {@link java.util.concurrent.locks.LockSupport#parkNanos} and all other timed waits in the JDK take real time,
 *     as do timeouts in {@code dev.braid.channel} and the timed methods of executors and futures. The virtual clock is frozen during such a
 *     wait, but for at most one second if a timer is pending. A short timed wait can therefore time out even though the awaited event is
 *     due sooner in virtual time, so wait without a timeout instead. The seed does not control when the thread resumes, so the run may not
 *     be reproducible, and the suppressed exception warns about this.
 * <li>{@link java.util.concurrent.locks.Lock} and related classes are deterministic when used without timeouts, but a contended
 *     {@code synchronized} block may not be. If the monitor's owner sleeps, the run also pauses for a second of real time.
 * <li>An executor or a context that was created outside the block, as in a field or {@code @BeforeEach}, keeps the real clock, so waiting
 *     for it looks like a deadlock. If such a context is a policy's base context, it is ignored. Create executors and contexts inside the
 *     block, and do not keep them in a static field, because their timers never fire after the block finishes.
 * <li>{@link System#nanoTime} and {@link Instant#now()} return real time. Use {@link #elapsed()}, {@link #now()} or {@link #clock()} to
 *     read virtual time.
 * <li>Waiting for a socket, a process or a thread started by other code looks like a deadlock. If a timer is pending, the clock jumps to
 *     that timer instead, so a timeout can expire even though the response is about to arrive.
 * <li>A task that computes or spins forever starves all other threads and hangs the run. Use {@link #spend} to simulate CPU-bound work.
 * </ul>
 *
 * <p>The block runs on a new virtual thread, which inherits the caller's context class loader but not its thread-locals, scoped values or
 * {@link dev.braid.Context}. Interrupting the caller interrupts the block. The JVM must be started with {@code --add-opens
 * java.base/java.lang=ALL-UNNAMED}.
 */
public final class VirtualTime {

    private VirtualTime() {}

    // Running a block

    /**
     * Runs {@code block} in virtual time and waits for it to finish.
     *
     * @throws AssertionError if the block leaks a thread or timer, deadlocks, or keeps switching threads without finishing
     * @throws IllegalStateException if already in virtual time, or if the JVM was started without the {@code --add-opens} flag
     * @throws X if the block throws it; the exception is not wrapped
     */
    public static <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        withSeed(Seeds.ofSchedule("run")).run(block);
    }

    /** Like {@link #run}, but returns the block's result. */
    public static <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        return withSeed(Seeds.ofSchedule("run")).<R, X>call(block);
    }

    /** Returns the schedule for the given seed. */
    public static Schedule withSeed(long seed) {
        return new Schedule(seed);
    }

    /**
     * Runs {@code block} under the given number of schedules in turn, stopping at the first failure. If the {@code braid.seed} system
     * property is set, only that schedule runs. Blocks until the last run has finished.
     *
     * @throws AssertionError under the same conditions as {@link #run}
     * @throws X the exception that the block threw under the first failing schedule
     */
    public static <X extends Exception> void explore(int schedules, TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        for (Schedule schedule : schedules(schedules)) {
            schedule.run(block);
        }
    }

    /**
     * Returns {@code number} different schedules, as used by {@link #explore}. If the {@code braid.seed} system property is set, returns
     * only the schedule for that seed.
     */
    public static List<Schedule> schedules(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("VirtualTime.schedules(" + number + "): the number of schedules must be at least 1");
        }
        return Seeds.ofSchedules("schedules", number).stream().map(Schedule::new).toList();
    }

    // Methods to call inside the block

    /** Returns the virtual time elapsed since the block started. */
    public static Duration elapsed() {
        return requireHost("elapsed").elapsed();
    }

    /** Returns the current instant in virtual time. Every block starts at the same instant. */
    public static Instant now() {
        return requireHost("now").now();
    }

    /**
     * Returns a UTC clock backed by {@link #now()}, for code that accepts a {@link Clock}. The clock can be read from the block and from
     * the threads that the block starts.
     */
    public static Clock clock() {
        requireHost("clock");
        return new VirtualClock(ZoneOffset.UTC);
    }

    /** Advances the clock by {@code time} to simulate CPU-bound work. Timers become due, but no other thread runs in the meantime. */
    public static void spend(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("VirtualTime.spend(" + time + "): the duration must not be negative");
        }
        requireHost("spend").spend(time);
    }

    /**
     * Returns a factory for threads that run in virtual time, for use by code that starts its own threads. These threads must exit before
     * the block finishes.
     */
    public static ThreadFactory threads() {
        return requireHost("threads").threads("thread");
    }

    private static VirtualTimeHost requireHost(String method) {
        return currentHost().orElseThrow(() -> new IllegalStateException("VirtualTime." + method
                + " was called outside of virtual time; call it in the block passed to VirtualTime.run, or on a thread created by Braid or"
                + " VirtualTime.threads() within that block"));
    }

    /** Returns the calling thread's host, or empty if the thread is not running in virtual time. */
    static Optional<VirtualTimeHost> currentHost() {
        Host host = Host.CURRENT.orElse(SystemHost.INSTANCE);
        while (host instanceof ForwardingHost forwarding) {
            host = forwarding.delegate();
        }
        return host instanceof VirtualTimeHost virtual ? Optional.of(virtual) : Optional.empty();
    }

    /** A clock that returns the virtual time of the calling thread. */
    private static final class VirtualClock extends Clock {

        private final ZoneId zone;

        VirtualClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new VirtualClock(Objects.requireNonNull(other, "zone"));
        }

        @Override
        public Instant instant() {
            return VirtualTime.now();
        }
    }
}
