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

/** Runs a test in virtual time with many thread schedules, and records notes with the second in which they were made. */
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

    /** Runs {@code body} repeatedly, each time with another schedule of its threads. */
    public static void inManySchedules(Body body) {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            inOrder(seed, body);
        }
    }

    /** As {@link #inManySchedules}, for a test with hundreds of similar cases. The schedules depend on the base seed. */
    public static void inFewSchedules(Body body) {
        for (long seed : Seeds.ofSchedules("few", FEW_SCHEDULES)) {
            inOrder(seed, body);
        }
    }

    /** Runs {@code body} with the schedule that {@code seed} determines. */
    public static void inOrder(long seed, Body body) {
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
        assertThat(idle && ended[0]).as("the test has ended; notes so far: %s", notes).isTrue();
        assertThat(host.liveThreads()).as("remaining threads").isEmpty();
        assertThat(host.pendingTimers()).as("remaining timers").isZero();
        assertThat(host.uncaught()).isEmpty();
    }

    // For the code of a test

    public long seconds() {
        return host.nanoTime() / 1_000_000_000;
    }

    public long nanos() {
        return host.nanoTime();
    }

    public static void sleep(int seconds) throws InterruptedException {
        Context.sleep(ofSeconds(seconds));
    }

    /** Does cleanup that takes a second; returns whether it ended without an interrupt. */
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

    /** Notes the value of {@code look} at this second. */
    public void noteAt(int second, Supplier<?> look) {
        host.schedule(ofSeconds(second).toNanos() - host.nanoTime(), () -> note(look.get()));
    }

    /** Returns the notes sorted by time, and within a second by text, because their order varies with the schedule. */
    public List<String> notes() {
        return notes.stream()
                .sorted(Comparator.comparingLong((String note) -> Long.parseLong(note.replaceAll(".* at ", "")))
                        .thenComparing(note -> note))
                .toList();
    }

    /** Lets the code that {@link #runConcurrently} has started finish, if that takes less than a week. */
    public static void awaitOthers() throws InterruptedException {
        Context.sleep(Duration.ofDays(7));
    }

    /** Runs {@code block} on another thread of the simulation. */
    public void runConcurrently(TaskRunnable<?> block) {
        host.threads("beside").newThread(() -> {
            try {
                block.run();
            } catch (Exception e) {
                throw new AssertionError(e);
            }
        }).start();
    }
}
