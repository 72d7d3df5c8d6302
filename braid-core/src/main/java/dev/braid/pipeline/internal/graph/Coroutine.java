package dev.braid.pipeline.internal.graph;

import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls a user function that may emit elements forever, and suspends it while its stage passes them on. The calls run in a task that takes
 * turns with the stage's thread, so the two share their state without a lock. The task belongs to the whole run, because the branch that
 * happens to start it may stop before the others.
 *
 * <p>Switching threads makes a cheap function more than ten times slower, so a function that has returned many times is called directly.
 */
public final class Coroutine {

    /** How often a function must have returned in this run before it is called directly. */
    private static final int RETURNS_TO_TRUST = 100;

    private final Gate stageGate = new Gate();
    private final Gate taskGate = new Gate();
    private final OpeningContext opening;
    private final String name;
    private @Nullable StageTask task;

    /** The class of the last function that was called directly, which saves looking up its count. */
    private @Nullable Class<?> trusted;

    // The task's call that has not returned yet, if any, and how many elements it may queue. Used by the thread whose turn it is.
    private @Nullable Callable<?> call;
    private int maxQueued = 1;

    /** Written by the thread that gives up its turn. */
    private volatile boolean isTasksTurn;

    public Coroutine(OpeningContext opening, String name) {
        this.opening = opening;
        this.name = name;
    }

    // Called by the stage

    /** Runs {@code block}, which calls {@code function}, until it returns or is suspended. */
    public void call(Object function, Callable<?> block) throws Exception {
        AtomicInteger returns = function.getClass() == trusted ? null : opening.run().returnsOf(function.getClass());
        if (returns == null || returns.get() >= RETURNS_TO_TRUST) {
            trusted = function.getClass();
            block.call();
            return;
        }
        call = () -> {
            block.call();
            return returns.incrementAndGet();
        };
        if (task == null) {
            task = new StageTask(opening, opening.newSegment(), name, this::serve, stageGate::wake);
            opening.run().context().run(task::startOnce);
        }
        resume();
    }

    /** Returns whether a call is suspended. If an earlier reader was cancelled during the task's turn, waits for that turn to end. */
    public boolean isSuspended() throws Exception {
        if (isTasksTurn) {
            awaitTurn();
        }
        return call != null;
    }

    /** Continues the suspended call until it returns or is suspended again. */
    public void resume() throws Exception {
        isTasksTurn = true;
        taskGate.wake();
        awaitTurn();
    }

    private void awaitTurn() throws Exception {
        StageTask running = Objects.requireNonNull(task);
        await(stageGate, () -> !isTasksTurn || running.isEnded());
        if (isTasksTurn) {
            running.finish(); // throws, because the task never returns
            throw new IllegalStateException(name + " was read after it had failed");
        }
    }

    /** Cancels and joins the task. */
    public void close(PipelineCloser closing) {
        if (task != null) {
            task.close(closing);
        }
    }

    // Called by the function's thread

    /**
     * Suspends the call if too many of its elements are queued. The bound doubles, so that a long call needs few thread switches.
     *
     * @throws InterruptedException if the stage is closed instead of resuming the call
     */
    public void onQueued(int elements) throws InterruptedException {
        if (isTasksTurn && elements > maxQueued) {
            maxQueued = Math.min(2 * maxQueued, Lane.CAPACITY);
            suspend();
        }
    }

    private Void serve() throws Exception {
        await(taskGate, () -> isTasksTurn);
        while (true) {
            Objects.requireNonNull(call).call();
            call = null;
            suspend();
        }
    }

    private void suspend() throws InterruptedException {
        isTasksTurn = false;
        stageGate.wake();
        await(taskGate, () -> isTasksTurn);
    }

    private static void await(Gate gate, BooleanSupplier ready) throws InterruptedException {
        if (!ready.getAsBoolean() && !gate.spin(ready)) {
            gate.awaitOrCancel(ready);
        }
    }
}
