package dev.braid.internal.guard;

import dev.braid.CancellableContext;
import dev.braid.CancelledException;
import dev.braid.Context;
import dev.braid.TaskCallable;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.context.ShutdownNote;
import dev.braid.internal.host.SystemHost;
import dev.braid.internal.host.Timer;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LiveRuns;
import dev.braid.internal.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of a block under {@link Context#drainingOnShutdown}, with its shutdown hook.
 *
 * <p>The JVM refuses to add or remove a hook once it has taken the hooks to start them. So either the caller removes the hook and reports
 * the block's outcome, or the hook runs and the caller reports the shutdown. The hook drains and cancels on other threads, because both can
 * run {@code onCancel} actions, which may block.
 *
 * <p>Hooks start in any order. An inner block could therefore finish while the run around it is not draining yet, and its exception would
 * count as a failure of that run. To prevent this, nested blocks share one cause, and drain from the outside in.
 */
public final class ShutdownBlock {

    private static final String REASON = "the JVM is shutting down";
    private static final long CLEANUP_NANOS = Duration.ofSeconds(10).toNanos();
    private static final long POLL_NANOS = Duration.ofMillis(100).toNanos();
    private static final int MAX_CAUSES = 100;

    /** The blocks that have not finished, by their context. */
    private static final Map<Context, ShutdownBlock> LIVE = new ConcurrentHashMap<>();

    private final Thread caller = Thread.currentThread();
    private final CancellableContext context = Context.current().withCancel();
    private final @Nullable ShutdownBlock outer = enclosing(context());
    private final CancelledException cause = outer == null ? ShutdownNote.newCause(REASON) : outer.cause;
    private final long graceNanos;

    /** The outermost call whose task runs the block, or null. The JVM waits for that call's thread, and so for the other tasks too. */
    private final @Nullable LiveRun around = LiveRun.outermostCallAround(context());

    /** Whether {@code System.exit} keeps the block or its caller from finishing; written by the hook. */
    private volatile boolean isStuck;

    /** Implements {@link Context#drainingOnShutdown}. */
    public record DrainingRunner(Duration grace) implements Context.Runner {

        public DrainingRunner {
            if (Objects.requireNonNull(grace, "grace").isNegative()) {
                throw new IllegalArgumentException("Context.drainingOnShutdown(" + grace
                        + "): the grace period must not be negative; use Duration.ZERO to cancel immediately");
            }
        }

        @Override
        public <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block) throws X, InterruptedException {
            return new ShutdownBlock(Durations.nanos(grace)).<R, X>call(Objects.requireNonNull(block, "block"));
        }
    }

    private ShutdownBlock(long graceNanos) {
        this.graceNanos = graceNanos;
    }

    /** Returns the blocks that have not finished if the JVM is shutting down, and otherwise none. */
    static List<ShutdownBlock> stopping() {
        return LIVE.isEmpty() || tryRemove(newThread(() -> {})) ? List.of() : List.copyOf(LIVE.values());
    }

    ContextNode context() {
        return (ContextNode) context;
    }

    Thread caller() {
        return caller;
    }

    boolean isFinished() {
        return !LIVE.containsKey(context);
    }

    /** Returns the threads without which the block cannot finish. */
    Stream<Thread> neededThreads() {
        return Stream.concat(Stream.of(caller), threadsOfRunsIn(context));
    }

    private static Stream<Thread> threadsOfRunsIn(Context context) {
        return LiveRuns.all().stream().filter(run -> run.context().isWithin(context)).flatMap(LiveRun::neededThreads);
    }

    void cancelWithoutWaiting(String detail) {
        start(() -> cancel(detail));
    }

    // On the calling thread

    private <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block) throws X, InterruptedException {
        Thread hook = newThread(() -> Context.runUnchecked(this::stop));
        Timer graceTimer = null;
        boolean isShuttingDown;
        R result;
        try {
            LIVE.put(context, this);
            graceTimer = tryAdd(hook) ? null : stopWithoutHook();
            result = context.<R, X>call(block);
        } catch (CancelledException thrown) {
            throw needsRewording(thrown) ? reword(thrown) : thrown;
        } finally {
            LIVE.remove(context);
            if (graceTimer != null) {
                graceTimer.cancel();
            }
            isShuttingDown = !tryRemove(hook);
        }
        if (isShuttingDown) {
            drain(); // the hook may not have started yet
            throw Exceptions.cancelledBy("the block may have left work undone, because " + REASON, cause);
        }
        return result;
    }

    private @Nullable Timer stopWithoutHook() {
        if (graceNanos == 0) {
            cancelAfterGrace();
            return null;
        }
        drain();
        return SystemHost.INSTANCE.schedule(graceNanos, () -> start(this::cancelAfterGrace));
    }

    /** Returns whether the shutdown caused {@code thrown}, but an enclosing run or a reader of its message could not tell. */
    private boolean needsRewording(CancelledException thrown) {
        boolean isClear = thrown.getCause() == cause && String.valueOf(thrown.getMessage()).contains(REASON);
        return !isClear && Stream.iterate(thrown.getCause(), CancelledException.class::isInstance, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(link -> link == cause);
    }

    private CancelledException reword(CancelledException thrown) {
        String message = String.valueOf(thrown.getMessage());
        CancelledException reworded = Exceptions.cancelledBy(message.contains(REASON) ? message : message + ": " + REASON, cause);
        reworded.addSuppressed(thrown); // it carries the unstarted elements, and the failures of cancelled tasks
        return reworded;
    }

    // In the hook

    private void stop() throws InterruptedException {
        long graceEnd = System.nanoTime() + graceNanos;
        long end = graceEnd + CLEANUP_NANOS;
        start(this::drain);
        var exiting = new ExitingThreads(awaitedThreads());
        Thread canceller = null;
        if (!awaitCaller(graceEnd, exiting)) {
            canceller = start(this::cancelAfterGrace);
            awaitCaller(end, exiting);
        }
        if (isStuck && !isFinished()) {
            // Wait for the onCancel actions, which may have child processes to kill.
            canceller = canceller != null ? canceller : start(() -> cancel("the block has called System.exit"));
            canceller.join(Duration.ofNanos(Math.min(CLEANUP_NANOS, end - System.nanoTime())));
        }
    }

    /** Returns true as soon as the caller has finished or never can, and false at {@code deadline}. */
    private boolean awaitCaller(long deadline, ExitingThreads exiting) throws InterruptedException {
        for (long left = deadline - System.nanoTime(); left > 0; left = deadline - System.nanoTime()) {
            boolean isFinished = isFinished();
            isStuck = (isFinished ? awaitedThreads() : neededThreads()).anyMatch(exiting::contains) || (isFinished && isInStuckBlock());
            if (isStuck || awaited().join(Duration.ofNanos(Math.min(POLL_NANOS, left)))) {
                return true;
            }
        }
        return false;
    }

    private Thread awaited() {
        return around == null ? caller : around.caller();
    }

    /** Returns the threads without which the {@link #awaited} thread cannot finish. */
    private Stream<Thread> awaitedThreads() {
        return Stream.concat(Stream.of(awaited()), around == null ? neededThreads() : threadsOfRunsIn(around.context()));
    }

    private boolean isInStuckBlock() {
        return outer != null && (outer.isStuck || outer.isInStuckBlock());
    }

    private void drain() {
        if (outer != null) {
            outer.drain();
        }
        context.drain(cause);
    }

    private void cancelAfterGrace() {
        cancel("the grace period is over");
    }

    private void cancel(String detail) {
        drain();
        context.cancel(Exceptions.cancelledBy(REASON + ", and " + detail, cause));
    }

    private static @Nullable ShutdownBlock enclosing(ContextNode context) {
        ShutdownBlock block = null;
        for (ContextNode node = context; node != null && block == null; node = node.enclosingContext()) {
            block = LIVE.get(node);
        }
        return block;
    }

    private static boolean tryAdd(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    /** Returns false if the JVM is shutting down. */
    private static boolean tryRemove(Thread hook) {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    private static Thread start(Runnable action) {
        Thread thread = newThread(action);
        thread.start();
        return thread;
    }

    /** Returns a platform thread, because CPU-bound tasks may occupy all carriers. */
    private static Thread newThread(Runnable action) {
        return Thread.ofPlatform().daemon().inheritInheritableThreadLocals(false).name("braid-shutdown-hook").unstarted(action);
    }
}
