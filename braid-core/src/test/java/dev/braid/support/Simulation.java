package dev.braid.support;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.Context;
import dev.braid.TaskRunnable;
import dev.braid.test.internal.Seeds;
import dev.braid.test.internal.VirtualTimeHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs a test in virtual time under many thread schedules. The test can record notes, which are timestamped in virtual seconds. */
public final class Simulation {

    private static final int SCHEDULES = 25;
    private static final int FEW_SCHEDULES = 5;
    private static final long MAX_STEPS = 1_000_000;

    private final VirtualTimeHost host;
    private final List<String> notes = new ArrayList<>(); // not synchronized: only one thread of the simulation runs at a time

    private Simulation(long seed) {
        host = new VirtualTimeHost(seed);
    }

    /** The code of a test. */
    @FunctionalInterface
    public interface Body {
        void run(Simulation simulation) throws Exception;
    }

    /** Runs {@code body} repeatedly, each time with a different thread schedule. */
    public static void inManySchedules(Body body) {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            withSchedule(seed, body);
        }
    }

    /**
     * Like {@link #inManySchedules}, but with fewer schedules, for tests that have hundreds of similar cases. The schedules are derived
     * from the base seed.
     */
    public static void inFewSchedules(Body body) {
        for (long seed : Seeds.ofSchedules("few", FEW_SCHEDULES)) {
            withSchedule(seed, body);
        }
    }

    /** Runs {@code body} with the schedule that {@code seed} determines. */
    public static void withSchedule(long seed, Body body) {
        try {
            new Simulation(seed).run(body);
        } catch (Throwable t) {
            throw new AssertionError("with seed " + seed, t);
        }
    }

    private void run(Body body) throws Throwable {
        @Nullable Throwable[] thrown = new Throwable[1];
        boolean[] ended = new boolean[1];
        Thread caller = host.caller(() -> {
            try {
                body.run(this);
            } catch (Throwable t) {
                thrown[0] = t;
            }
            ended[0] = true;
        });
        boolean idle = host.run(caller, MAX_STEPS);
        Throwable failure = thrown[0];
        if (failure != null) {
            throw failure;
        }
        assertThat(host.uncaught()).as("exceptions on other threads").isEmpty();
        assertThat(idle && ended[0]).as("the simulation must finish; notes so far: %s", notes).isTrue();
        assertThat(host.liveThreads()).as("remaining threads").isEmpty();
        assertThat(host.pendingTimers()).as("remaining timers").isZero();
    }

    // Methods for test bodies

    public long seconds() {
        return host.nanoTime() / 1_000_000_000;
    }

    public long nanos() {
        return host.nanoTime();
    }

    public static void sleep(int seconds) throws InterruptedException {
        Context.sleep(ofSeconds(seconds));
    }

    /** Simulates one second of cleanup, and returns whether the cleanup finished without being interrupted. */
    public boolean cleanUp() {
        var done = new CountDownLatch(1);
        runConcurrently(() -> {
            sleep(1);
            done.countDown();
        });
        try {
            done.await();
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }

    /** Sleeps, and ignores interrupts and cancellation. */
    public void sleepUninterruptibly(int seconds) {
        host.sleepUninterruptibly(ofSeconds(seconds));
    }

    public void note(Object what) {
        notes.add(what + " at " + seconds());
    }

    /** Schedules a note that records the value of {@code look} at the given second. */
    public void noteAt(int second, Supplier<?> look) {
        host.schedule(ofSeconds(second).toNanos() - host.nanoTime(), () -> note(look.get()));
    }

    /** Returns the notes in time order. Notes from the same second are sorted by text, because their order varies with the schedule. */
    public List<String> notes() {
        return notes.stream()
                .sorted(Comparator.comparingLong((String note) -> Long.parseLong(note.replaceAll(".* at ", "")))
                        .thenComparing(note -> note))
                .toList();
    }

    /** Sleeps for a virtual week, so that threads started by {@link #runConcurrently} can finish. */
    public static void awaitOthers() throws InterruptedException {
        Context.sleep(Duration.ofDays(7));
    }

    /** Runs {@code block} on another thread of the simulation. If the block throws, the test fails. */
    public void runConcurrently(TaskRunnable<?> block) {
        host.threads("beside").newThread(() -> {
            try {
                block.run();
            } catch (Throwable t) {
                host.uncaught().add(t);
            }
        }).start();
    }
}
