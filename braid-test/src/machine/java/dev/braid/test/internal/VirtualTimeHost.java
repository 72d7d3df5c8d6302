package dev.braid.test.internal;

import dev.braid.internal.host.Host;
import dev.braid.internal.host.Timer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * A {@link Host} that runs in virtual time: when no thread is runnable, its clock jumps to the next timer. Threads run on a
 * {@link DeterministicScheduler} in an order determined by the seed, and each due timer runs on its own thread on the same scheduler. Hours
 * of virtual time take microseconds, and the same seed reproduces a run.
 */
public final class VirtualTimeHost implements Host {

    private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

    /**
     * The possible increments of {@link #workNanos}. They simulate tasks that are short, medium, long, or so long that their thread must
     * yield.
     */
    private static final long[] WORK_NANOS = {0, 0, 40_000, 200_000, 3_000_000};

    /** One seed in {@code QUICK_HOST_ONE_IN} produces a "quick" host, on which tasks almost always appear to take no time. */
    private static final int QUICK_HOST_ONE_IN = 4;

    private static final int SLOW_WORK_ONE_IN = 1_000;

    private final DeterministicScheduler scheduler;
    private final Random random;
    private final boolean quick;

    // Not synchronized: all threads of this host run on the scheduler's one carrier, one at a time.
    private final NavigableSet<ScheduledAction> timers =
            new TreeSet<>(VirtualTimeHost::compareByTime);
    private final List<Throwable> uncaught = new ArrayList<>();
    private Runnable idle = () -> {};
    // This value overflows after three waits of the maximum length, so compare times by subtraction, as with System.nanoTime().
    private long now;
    private Duration elapsed = Duration.ZERO;
    private long workNanos = 1;
    private long timersScheduled;
    private long threadsCreated;
    private long spent;
    private int unfinishedTimers;

    private static final class ScheduledAction {
        final long at;
        final long number;
        final Runnable action;
        boolean cancelled;

        ScheduledAction(long at, long number, Runnable action) {
            this.at = at;
            this.number = number;
            this.action = action;
        }

    }

    private static int compareByTime(ScheduledAction one, ScheduledAction other) {
        long apart = one.at - other.at;
        return apart == 0 ? Long.compare(one.number, other.number) : Long.signum(apart);
    }

    public VirtualTimeHost(long seed) {
        this.scheduler = new DeterministicScheduler(seed);
        this.random = new Random(seed);
        this.quick = seed % QUICK_HOST_ONE_IN == QUICK_HOST_ONE_IN - 1;
    }

    /** Creates the unstarted thread that runs {@code caller}. Pass this thread to {@link #run}. */
    public Thread caller(Runnable caller) {
        return unstarted("caller", guard(caller));
    }

    /**
     * Starts the {@code caller} thread, and runs it along with all the threads that it starts. Returns when {@code caller} has terminated
     * and no thread is runnable. Also returns on deadlock, when no thread is runnable and no timer is left to resume {@code caller}.
     *
     * @return false if threads were still running after {@code maxSteps} steps
     */
    public boolean run(Thread caller, long maxSteps) {
        caller.start();
        long steps = 0;
        while (scheduler.runOne()
                || scheduler.awaitResumingThread()
                || (caller.isAlive() && (advance() || scheduler.awaitTimed()))) {
            if (++steps > maxSteps) {
                return false;
            }
        }
        return true;
    }

    /** Lets threads that outlive the run continue in real time. Called after the checks for leaks. */
    public void retire() {
        scheduler.retire();
    }

    /** Sets an action that is called whenever no thread can run, before the clock is advanced. */
    public void whenIdle(Runnable look) {
        idle = look;
    }

    /** Advances the clock to the next timer. Returns false if there is none. */
    private boolean advance() {
        idle.run();
        if (timers.isEmpty()) {
            return false;
        }
        advanceTo(timers.first().at);
        return true;
    }

    private void advanceTo(long time) {
        elapsed = elapsed.plusNanos(time - now);
        now = time;
        while (!timers.isEmpty() && timers.first().at - now <= 0) {
            ScheduledAction due = timers.removeFirst();
            unfinishedTimers++;
            Runnable action = guard(due.action);
            // Run each timer on a new thread so that the scheduler may run other threads first, just as a real timer can fire late.
            unstarted("timer", () -> {
                if (!due.cancelled) {
                    action.run();
                }
                unfinishedTimers--;
            }).start();
        }
    }

    private Thread unstarted(String name, Runnable work) {
        return scheduler.unstarted(name, () -> ScopedValue.where(CURRENT, this).run(work));
    }

    private Runnable guard(Runnable action) {
        return () -> {
            try {
                action.run();
            } catch (Throwable t) {
                uncaught.add(t);
            }
        };
    }

    // Methods for code that runs on this host

    /** Waits until {@code time} has passed. */
    public void sleep(Duration time) throws InterruptedException {
        long until = now + time.toNanos();
        Timer timer = wakeAt(until);
        try {
            while (until - now > 0) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                LockSupport.park(this);
            }
        } finally {
            timer.cancel();
        }
    }

    /** Waits until {@code time} has passed, and swallows all interrupts meanwhile. */
    public void sleepUninterruptibly(Duration time) {
        long until = now + time.toNanos();
        Timer timer = wakeAt(until);
        while (until - now > 0) {
            LockSupport.park(this);
            Thread.interrupted();
        }
        timer.cancel();
    }

    private Timer wakeAt(long until) {
        Thread sleeper = Thread.currentThread();
        return schedule(until - now, () -> LockSupport.unpark(sleeper));
    }

    /** Advances the clock by {@code time} to simulate CPU-bound work. Timers become due, but no other thread runs in the meantime. */
    public void spend(Duration time) {
        spent += time.toNanos();
        advanceTo(now + time.toNanos());
    }

    /** Returns the total time spent in {@link #spend}, in nanoseconds. This is an upper bound on how late a timer may have fired. */
    public long spent() {
        return spent;
    }

    /** Returns the time that has passed, in nanoseconds. Unlike {@link #elapsed}, this value overflows after 292 years. */
    public long time() {
        return now;
    }

    /** Returns the time that has passed. */
    public Duration elapsed() {
        return elapsed;
    }

    /** Returns whether any timer is due but has not yet finished running its action. */
    public boolean isLate() {
        return unfinishedTimers > 0;
    }

    // Methods for checking the state after a run

    /** Returns how many timers are neither due nor cancelled. */
    public int pendingTimers() {
        return timers.size();
    }

    /** Returns the threads that have not terminated. */
    public List<Thread> liveThreads() {
        return scheduler.liveThreads();
    }

    /** Returns the threads that have not terminated, except for idle workers. */
    public List<Thread> busyThreads() {
        return liveThreads().stream().filter(thread -> !Threads.isIdle(thread)).toList();
    }

    /** Returns the exceptions that timers, callbacks and callers have thrown. */
    public List<Throwable> uncaught() {
        return uncaught;
    }

    /** Returns the states and stacks of the {@linkplain #busyThreads busy threads}. */
    public String stacks() {
        return Threads.stacks(busyThreads());
    }

    /** Returns the name and location of the first thread that was observed waiting in real time. */
    public Optional<String> timedWait() {
        return scheduler.timedWait();
    }

    // Host implementation

    @Override
    public long nanoTime() {
        return now;
    }

    /**
     * Returns a simulated work time. The seed determines how long tasks appear to take. That duration controls how many tasks a thread
     * claims at once and when the thread yields.
     */
    @Override
    public long workNanos() {
        if (!quick || scheduler.choose(SLOW_WORK_ONE_IN) == 0) {
            workNanos += WORK_NANOS[scheduler.choose(WORK_NANOS.length)];
        }
        return workNanos;
    }

    @Override
    public void giveWay(long nanos) {
        Thread.yield();
    }

    @Override
    public void mayYield() {
        scheduler.mayYield();
    }

    @Override
    public Instant now() {
        return EPOCH.plus(elapsed);
    }

    @Override
    public Timer schedule(long delayNanos, Runnable action) {
        ScheduledAction due = new ScheduledAction(now + delayNanos, timersScheduled++, action);
        timers.add(due);
        return () -> {
            due.cancelled = true;
            timers.remove(due);
        };
    }

    @Override
    public RandomGenerator random() {
        return random;
    }

    @Override
    public ThreadFactory threads(String name) {
        return work -> {
            scheduler.mayYield(); // creating a thread is a point at which the scheduler may switch threads
            return unstarted((name.isEmpty() ? "thread" : name) + "-" + ++threadsCreated, work);
        };
    }

    @Override
    public void execute(Runnable action) {
        unstarted("callback", guard(action)).start();
    }
}
