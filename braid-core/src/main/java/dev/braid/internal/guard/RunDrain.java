package dev.braid.internal.guard;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.RunInfo;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.MemberContext;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LiveRuns;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Waits for the runs that may still need an application that is shutting down.
 *
 * <p>A run is owned by the nearest {@linkplain #newRoot application} or cluster member that encloses it. A run without an owner may belong
 * to any application in the JVM, so each of them waits for it. Two kinds of calls cannot finish, and are skipped with their nested runs:
 *
 * <ul>
 * <li>A call that waits for the shutdown, because its code is closing the application or has called {@code System.exit}. The tasks of an
 *     executor are independent, so the others are still awaited.
 * <li>An {@linkplain IdleRuns idle} call without an owner. Nothing would cancel it.
 * </ul>
 *
 * <p>If the JVM is shutting down, the application adopts each {@link ShutdownBlock} without an owner. It waits for the whole block, which
 * saves its results after its runs have finished. It also cancels the block with its own runs, because the block's context replaces the
 * base context of injected policies. A block around the application itself is not adopted, because it may be waiting for the application.
 */
public final class RunDrain {

    private final ContextNode application;
    private final IdleRuns idle = new IdleRuns();

    private final Thread closer = Thread.currentThread();
    private final ExitingThreads exiting;

    /** The adopted blocks, by their context. */
    private final Map<ContextNode, ShutdownBlock> blocks;

    /** A thread that waits for the shutdown, and a run that needs it. */
    private record BlockedThread(Thread thread, LiveRun run) {}

    private static final class ApplicationRoot extends ContextNode {

        ApplicationRoot(ContextNode detached) {
            super(detached);
        }
    }

    /** Returns a detached context whose runs belong to one application. */
    public static CancellableContext newRoot() {
        return new ApplicationRoot(CurrentContext.node().detach()).withCancel();
    }

    /** Prepares to wait for the application that got {@code root} from {@link #newRoot}. Called by the thread that closes it. */
    public RunDrain(Context root) {
        this.application = Objects.requireNonNull(ownerOf((ContextNode) root));
        this.blocks = ShutdownBlock.stopping().stream()
                .filter(block -> ownerOf(block.context()) == null && !application.isWithin(block.context()))
                .collect(Collectors.toUnmodifiableMap(ShutdownBlock::context, block -> block));
        this.exiting = new ExitingThreads(Stream.concat(
                LiveRuns.all().stream().flatMap(LiveRun::neededThreads), blocks.values().stream().map(ShutdownBlock::caller)));
        blocks.values().forEach(block -> root.onCancel(_ -> block.cancelWithoutWaiting("the application is closing")));
    }

    /** Waits up to {@code timeout} for the application's own runs and blocks, and returns the runs that are still in progress. */
    public List<RunInfo> awaitOwn(Duration timeout) throws InterruptedException {
        LiveRuns.awaitNone(() -> Stream.concat(pendingBlocks(), own().stream()).toList(), timeout);
        return LiveRuns.describe(own());
    }

    /**
     * Waits up to {@code timeout} for own runs and runs without an owner, and returns the latter if they are still in progress. Runs
     * without an owner that start later are not awaited, because nothing rejects them and a loop may never stop starting them.
     */
    public List<RunInfo> awaitOwnAndUnowned(Duration timeout) throws InterruptedException {
        Set<LiveRun> started = Set.copyOf(ownedBy(null));
        List<LiveRun> left = LiveRuns.awaitNone(
                () -> Stream.concat(own().stream(), unowned().stream().filter(started::contains)).toList(), timeout);
        return LiveRuns.describe(left.stream().filter(started::contains).toList());
    }

    private Stream<ShutdownBlock> pendingBlocks() {
        return blocks.values().stream().filter(block -> !block.isFinished() && block.neededThreads().noneMatch(this::isCloser));
    }

    private List<LiveRun> own() {
        return pending(ownedBy(application), List.of());
    }

    private List<LiveRun> unowned() {
        List<LiveRun> runs = ownedBy(null);
        return pending(runs, idle.among(runs, CurrentContext.host().nanoTime()));
    }

    private List<LiveRun> pending(List<LiveRun> runs, List<LiveRun> abandoned) {
        List<BlockedThread> closing = LiveRuns.all().stream()
                .flatMap(run -> run.neededThreads().filter(this::isCloser).map(thread -> new BlockedThread(thread, run)))
                .toList();
        List<LiveRun> stuck = Stream.concat(
                abandoned.stream(), runs.stream().filter(run -> !run.isBackground() && countIn(run, closing) > 0)).toList();
        return runs.stream()
                .filter(run -> stuck.stream().noneMatch(call -> call.encloses(run)))
                .filter(run -> countIn(run, closing) == 0 || run.runningTasks() > countIn(run, closing))
                .toList();
    }

    private boolean isCloser(Thread thread) {
        return thread == closer || exiting.contains(thread);
    }

    private static long countIn(LiveRun run, List<BlockedThread> closing) {
        return closing.stream().filter(closer -> run.encloses(closer.run())).map(BlockedThread::thread).distinct().count();
    }

    private List<LiveRun> ownedBy(@Nullable ContextNode owner) {
        return LiveRuns.all().stream().filter(run -> ownerOrAdopterOf(run.context()) == owner).toList();
    }

    private @Nullable ContextNode ownerOrAdopterOf(ContextNode context) {
        ContextNode owner = ownerOf(context);
        for (ContextNode node = context; node != null && owner == null; node = node.enclosingContext()) {
            owner = blocks.containsKey(node) ? application : null;
        }
        return owner;
    }

    private static @Nullable ContextNode ownerOf(ContextNode context) {
        ContextNode node = context;
        while (node != null && !(node instanceof ApplicationRoot || node instanceof MemberContext)) {
            node = node.enclosingContext();
        }
        return node;
    }
}
