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
 * Runs a block of code in virtual time: the clock stands still while any thread can run, and then jumps to the next timer. So deadlines,
 * time-outs and {@link dev.braid.Context#sleep} take no real time, and expire in order. The threads take turns, in an order that a seed
 * determines: other seeds give other orders, and the same seed repeats a run.
 *
 * <pre>{@code
 * VirtualTime.run(() -> {
 *     assertThrows(DeadlineExceededException.class, () -> CRAWL.map(urls, this::fetch));
 *     assertEquals(Duration.ofSeconds(30), VirtualTime.elapsed());
 * });
 * }</pre>
 *
 * <p><b>Seeds.</b> An exception that the block throws is thrown unchanged, with a note that names the seed
 * {@linkplain Throwable#getSuppressed() suppressed} in it. {@link #withSeed} repeats that order. So does the system property
 * {@code braid.seed}, which applies to all runs without a seed of their own. Without the property, each run has a new seed.
 *
 * <p>For repeatable builds, set the system property {@code braid.seed.base} to any number. All seeds are then derived from it, and
 * {@link #explore} still runs all its schedules. Every call of {@link #run} then uses the same seed, so use {@link #explore} instead of a loop.
 *
 * <p><b>Leaks and deadlocks.</b> The run fails with an {@link AssertionError} if threads that Braid or {@link #threads()} started still
 * wait when the block has ended, or if a timer is still pending. It also fails if the block has not ended, but no thread can run and no
 * timer is pending. The error shows the stacks of the threads.
 *
 * <p><b>Limits.</b> Threads that Braid starts are in virtual time, and so are Braid's own waits. Another thread runs only when the current
 * one waits, ends, calls {@link Thread#yield()}, or starts a thread; so this finds no data races. These are not in virtual time:
 *
 * <ul>
 * <li>{@link Thread#sleep}, {@link java.util.concurrent.locks.LockSupport#parkNanos} and all other timed waits of the JDK take real time,
 *     and so do time-outs in {@code dev.braid.channel}. Virtual time stands still meanwhile, but for at most a second if a timer is
 *     pending. The seed does not determine when such a thread resumes, so the run may not be repeatable; the note in an exception then says
 *     so. {@link java.util.concurrent.locks.Lock} and its relatives are repeatable when used without time-outs; a contended
 *     {@code synchronized} may not be.
 * <li>{@link System#nanoTime} and {@link Instant#now()} return real time; {@link #elapsed()}, {@link #now()} and {@link #clock()}
 *     return virtual time.
 * <li>Threads that other code starts, sockets and processes: a thread that waits for one of these looks like one in a deadlock. If a timer
 *     is pending, time jumps to it instead, so that a time-out passes although the answer is near.
 * <li>A task that computes or spins for ever blocks all other threads, and the run. {@link #spend} lets virtual time pass instead.
 * </ul>
 *
 * <p>The block runs in a new virtual thread, with the caller's class loader, but without the caller's thread-locals, scoped values and
 * {@link dev.braid.Context}. An interrupt of the caller is passed on to the block. The JVM needs
 * {@code --add-opens java.base/java.lang=ALL-UNNAMED} on its command line.
 */
public final class VirtualTime {

    private VirtualTime() {}

    // Running

    /**
     * Runs {@code block} in virtual time. Blocking.
     *
     * @throws AssertionError if a thread or a timer is left, in a deadlock, or if the threads run without end
     * @throws IllegalStateException if called in virtual time, or if the JVM lacks the {@code --add-opens} option
     * @throws X what the block throws, unchanged
     */
    public static <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        withSeed(Seeds.ofSchedule("run")).run(block);
    }

    /** Runs {@code block} as {@link #run} does, and returns its result. */
    public static <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        return withSeed(Seeds.ofSchedule("run")).<R, X>call(block);
    }

    /** Returns the order of threads that {@code seed} determines. */
    public static Schedule withSeed(long seed) {
        return new Schedule(seed);
    }

    /**
     * Runs {@code block} in {@code schedules} orders, one after the other, until one fails; in a single one if the system property
     * {@code braid.seed} is set. Blocking.
     *
     * @throws AssertionError as {@link #run} does
     * @throws X what the block throws, in the first order in which it throws
     */
    public static <X extends Exception> void explore(int schedules, TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        for (Schedule schedule : schedules(schedules)) {
            schedule.run(block);
        }
    }

    /** Returns the orders that {@link #explore} runs: {@code number} different ones, or only that of {@code braid.seed} if it is set. */
    public static List<Schedule> schedules(int number) {
        if (number < 1) {
            throw new IllegalArgumentException("VirtualTime.schedules(" + number + "): at least 1 must be run");
        }
        return Seeds.ofSchedules("schedules", number).stream().map(Schedule::new).toList();
    }

    // In the block

    /** Returns the virtual time that has passed since the block began. */
    public static Duration elapsed() {
        return requireHost("elapsed").elapsed();
    }

    /** Returns the current instant in virtual time. All blocks begin at the same instant. */
    public static Instant now() {
        return requireHost("now").now();
    }

    /**
     * Returns a UTC clock that shows {@link #now()}, for code that takes a clock. It works in the block and in the threads that it starts.
     */
    public static Clock clock() {
        requireHost("clock");
        return new VirtualClock(ZoneOffset.UTC);
    }

    /** Lets {@code time} pass as if the calling thread computed all that time: no other thread runs meanwhile, but timers become due. */
    public static void spend(Duration time) {
        if (time.isNegative()) {
            throw new IllegalArgumentException("VirtualTime.spend(" + time + "): time does not go back");
        }
        requireHost("spend").spend(time);
    }

    /** Returns a factory of threads in virtual time, for code that starts its own threads. These must end before the block does. */
    public static ThreadFactory threads() {
        return requireHost("threads").threads("thread");
    }

    private static VirtualTimeHost requireHost(String method) {
        return currentHost().orElseThrow(() -> new IllegalStateException("VirtualTime." + method
                + " was called outside of virtual time; call it in the block that VirtualTime.run is given, or in a thread that Braid or"
                + " VirtualTime.threads() made for it"));
    }

    /** Returns the host of the calling thread if it is in virtual time. */
    static Optional<VirtualTimeHost> currentHost() {
        Host host = Host.CURRENT.orElse(SystemHost.INSTANCE);
        while (host instanceof ForwardingHost forwarding) {
            host = forwarding.delegate();
        }
        return host instanceof VirtualTimeHost virtual ? Optional.of(virtual) : Optional.empty();
    }

    /** Shows the virtual time of the thread that reads it. */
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
