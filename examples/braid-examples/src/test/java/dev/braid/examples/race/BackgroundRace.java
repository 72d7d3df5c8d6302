package dev.braid.examples.race;

import static dev.braid.test.BraidAssertions.assertNothingLeaks;
import static org.assertj.core.api.Assertions.assertThat;

import dev.braid.TaskCallable;
import dev.braid.examples.StoppedClock;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a race on a background thread, and fails if the race leaves anything running. */
final class BackgroundRace<R> {

    private final FutureTask<R> race;

    private BackgroundRace(FutureTask<R> race) {
        this.race = race;
    }

    static <R> BackgroundRace<R> start(TaskCallable<R, Exception> race) {
        var task = new FutureTask<R>(() -> runWatched(race));
        Thread.startVirtualThread(task);
        return new BackgroundRace<>(task);
    }

    /** Starts a race in which Braid uses {@code clock}. */
    static <R> BackgroundRace<R> start(StoppedClock clock, TaskCallable<R, Exception> race) {
        return start(() -> clock.call(race));
    }

    private static <R> R runWatched(TaskCallable<R, Exception> race) throws Exception {
        var task = new FutureTask<R>(race::call);
        assertNothingLeaks(() -> task.run());
        return result(task);
    }

    boolean isDone() {
        return race.isDone();
    }

    /** Waits for the race to finish and returns its result. */
    R result() throws Exception {
        return result(race);
    }

    private static <R> R result(FutureTask<R> race) throws Exception {
        try {
            return race.get(RaceServer.TIMEOUT.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new AssertionError("the race did not finish in time", e);
        }
    }

    /** Waits for the race to fail, and returns its exception together with all suppressed exceptions, collected recursively. */
    Set<Throwable> failures() throws InterruptedException {
        Set<Throwable> all = new LinkedHashSet<>();
        try {
            R result = result();
            assertThat(result).as("the result of a race that should have failed").isNull();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            collect(e, all);
        }
        return all;
    }

    private static void collect(Throwable thrown, Set<Throwable> all) {
        if (all.add(thrown)) {
            for (Throwable suppressed : thrown.getSuppressed()) {
                collect(suppressed, all);
            }
        }
    }
}
