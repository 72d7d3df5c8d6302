package dev.braid.examples;

import static java.time.Duration.ofHours;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.braid.Context;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Retry;
import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import dev.braid.pipeline.Pipeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Drives one call to a chosen ending, under a policy with retries, timeouts and a discard action. The manual's remedies are tested this
 * way, because each must be safe however the call finishes. Threads and I/O are real, but only this class advances the clock.
 */
public final class Scenario {

    /** How the call finishes. After a task timeout, the task is retried and the call succeeds. */
    public enum Ending {
        SUCCESS, FAILURE, TASK_TIMEOUT, DEADLINE, EARLY_STOP;

        /** Returns whether the call completes all of its work. */
        public boolean isComplete() {
            return this == SUCCESS || this == TASK_TIMEOUT;
        }
    }

    private static final Duration SHORT = ofSeconds(10);
    private static final Duration LONG = ofHours(1);

    private final Ending ending;
    private final StoppedClock clock = new StoppedClock();
    private final CountDownLatch triggered = new CountDownLatch(1);
    private final IOException failure = new IOException("HTTP 503");
    private final Set<UUID> rows = ConcurrentHashMap.newKeySet();

    public Scenario(Ending ending) {
        this.ending = ending;
    }

    /** Returns a policy whose discard action undoes {@link #insertRow}. */
    public FanOut policy() {
        return FanOut.limit(2)
                .withRetry(Retry.times(2))
                .withTimeout(ending == Ending.DEADLINE ? SHORT : LONG)
                .withTaskTimeout(ending == Ending.TASK_TIMEOUT ? SHORT : LONG)
                .handlingDiscarded(UUID.class, rows::remove);
    }

    public UUID insertRow() {
        UUID id = UUID.randomUUID();
        rows.add(id);
        return id;
    }

    /** Returns the rows that were inserted and not undone. */
    public Set<UUID> rows() {
        return Set.copyOf(rows);
    }

    /** Runs {@code task}, which must call {@link #trigger}, and asserts that its result is either returned or undone. */
    public void run(TaskRunnable<Exception> task) throws Exception {
        List<UUID> returned = call(policy(), () -> {
            task.run();
            return insertRow();
        });
        assertThat(rows).containsExactlyInAnyOrderElementsOf(returned);
    }

    /** Runs {@code task} together with a sibling that fails or wins after {@link #trigger}. Returns the task's result, if delivered. */
    public <R> List<R> call(FanOut policy, TaskCallable<R, Exception> task) throws Exception {
        List<TaskCallable<@Nullable R, Exception>> tasks = List.of(task, () -> {
            runSibling();
            return null;
        });
        List<@Nullable R> results = new ArrayList<>();
        assertEnding(() -> {
            if (ending == Ending.EARLY_STOP) {
                results.add(policy.firstSuccess(tasks, TaskCallable::call));
            } else {
                results.addAll(policy.map(tasks, TaskCallable::call));
            }
        });
        return results.stream().filter(Objects::nonNull).toList();
    }

    private void runSibling() throws IOException, InterruptedException {
        switch (ending) {
            case SUCCESS, TASK_TIMEOUT -> {}
            case EARLY_STOP -> triggered.await();
            case DEADLINE -> Context.sleep(LONG);
            case FAILURE -> {
                triggered.await();
                throw failure;
            }
        }
    }

    /** Returns whether the current attempt will be cancelled after it calls {@link #trigger}. */
    public boolean willCancel() {
        return ending != Ending.SUCCESS && triggered.getCount() > 0;
    }

    /** Causes the failure, timeout or early stop. Later calls have no effect. */
    public void trigger() {
        boolean timesOut = willCancel() && (ending == Ending.DEADLINE || ending == Ending.TASK_TIMEOUT);
        triggered.countDown();
        if (timesOut) {
            CompletableFuture.runAsync(() -> clock.advance(SHORT), Thread.ofPlatform()::start).join();
        }
    }

    /** Like {@link #trigger}, but if that cancels the task, waits for the interrupt and leaves it pending. */
    public void triggerAndAwaitInterrupt() {
        boolean cancels = willCancel();
        trigger();
        while (cancels && !Thread.currentThread().isInterrupted()) {
            LockSupport.park();
        }
    }

    /** Appends a parallel stage that causes the ending when it receives {@code element}, and otherwise returns its input. */
    public <T> Pipeline<T> endingAt(T element, Pipeline<T> source) {
        Pipeline<T> results = source.parallel(policy(), next -> {
            if (next.equals(element) && ending == Ending.FAILURE) {
                throw failure;
            }
            if (next.equals(element) && ending != Ending.EARLY_STOP && willCancel()) {
                trigger();
                Context.sleep(LONG);
            }
            return next;
        });
        return ending == Ending.EARLY_STOP ? results.takeWhile(next -> !next.equals(element)) : results;
    }

    /** Runs {@code call} on this scenario's clock, and asserts that it returns or throws as the ending requires. */
    public void assertEnding(TaskRunnable<Exception> call) throws Exception {
        switch (ending) {
            case SUCCESS, TASK_TIMEOUT, EARLY_STOP -> clock.run(call);
            case DEADLINE -> assertThatThrownBy(() -> clock.run(call)).isInstanceOf(DeadlineExceededException.class);
            case FAILURE -> assertThatThrownBy(() -> clock.run(call)).matches(e -> failure.equals(e) || failure.equals(e.getCause()));
        }
    }
}
