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

/** A race that runs in the background of a test. It fails if it leaves anything running. */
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
        var result = new FutureTask<R>(race::call);
        assertNothingLeaks(() -> result.run());
        return answer(result);
    }

    boolean isOver() {
        return race.isDone();
    }

    /** Waits for the end of the race and returns its answer. */
    R answer() throws Exception {
        return answer(race);
    }

    private static <R> R answer(FutureTask<R> race) throws Exception {
        try {
            return race.get(RaceServer.PATIENCE.toSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        } catch (TimeoutException e) {
            throw new AssertionError("the race does not end", e);
        }
    }

    /** Waits until the race fails; returns its exception and all exceptions suppressed in it, at any depth. */
    Set<Throwable> failures() throws InterruptedException {
        Set<Throwable> all = new LinkedHashSet<>();
        try {
            R answer = answer();
            assertThat(answer).as("the answer of a race that all have lost").isNull();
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
