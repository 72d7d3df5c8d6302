package dev.braid.internal.guard;

import dev.braid.CancellableContext;
import dev.braid.Context;
import dev.braid.RunInfo;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.limit.MemberContext;
import dev.braid.internal.run.LiveRun;
import dev.braid.internal.run.LiveRuns;
import dev.braid.internal.run.ReaderActivity;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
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
 * <li>A stream without an owner that nobody reads any more. Nothing would cancel it.
 * </ul>
 */
public final class RunDrain {

    /** How long a reader may stay away from its stream, as it does in a loop over an iterator, before the stream counts as unread. */
    private static final long UNREAD_NANOS = Duration.ofSeconds(1).toNanos();

    private final ContextNode application;

    /** The runs with a thread that waits for the shutdown. */
    private final List<LiveRun> closing;

    /** The latest sign of life of each stream's reader. */
    private final Map<ReaderActivity, Sighting> readers = new ConcurrentHashMap<>();

    private record Sighting(long mark, long nanos) {}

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
        Thread closer = Thread.currentThread();
        this.application = Objects.requireNonNull(ownerOf((ContextNode) root));
        this.closing = LiveRuns.all().stream()
                .filter(run -> run.neededThreads().anyMatch(thread -> thread == closer || isExiting(thread)))
                .toList();
    }

    /** Waits up to {@code timeout} for the application's own runs, and returns the runs that are still in progress. */
    public List<RunInfo> awaitOwn(Duration timeout) throws InterruptedException {
        return LiveRuns.describe(LiveRuns.awaitNone(this::own, timeout));
    }

    /** Waits up to {@code timeout} for own runs and runs without an owner, and returns the latter if they are still in progress. */
    public List<RunInfo> awaitOwnAndUnowned(Duration timeout) throws InterruptedException {
        List<LiveRun> left = LiveRuns.awaitNone(() -> Stream.concat(own().stream(), unowned().stream()).toList(), timeout);
        return LiveRuns.describe(left.stream().filter(run -> ownerOf(run.context()) == null).toList());
    }

    private List<LiveRun> own() {
        return pending(application, _ -> false);
    }

    private List<LiveRun> unowned() {
        return pending(null, this::isUnread);
    }

    private List<LiveRun> pending(@Nullable ContextNode owner, Predicate<LiveRun> isAbandoned) {
        List<LiveRun> runs = LiveRuns.all().stream().filter(run -> ownerOf(run.context()) == owner).toList();
        List<LiveRun> stuck = runs.stream().filter(run -> isAbandoned.test(run) || (isClosing(run) && !run.isBackground())).toList();
        return runs.stream()
                .filter(run -> stuck.stream().noneMatch(call -> call.encloses(run)))
                .filter(run -> !isClosing(run) || run.runningTasks() > 1)
                .toList();
    }

    private boolean isClosing(LiveRun run) {
        return closing.stream().anyMatch(run::encloses);
    }

    private boolean isUnread(LiveRun run) {
        ReaderActivity reader = run.reader();
        if (reader == null) {
            return false;
        }
        long now = CurrentContext.host().nanoTime();
        Sighting last = readers.get(reader);
        if (last != null && reader.isIdleSince(last.mark())) {
            return now - last.nanos() >= UNREAD_NANOS;
        }
        readers.put(reader, new Sighting(reader.mark(), now));
        return false;
    }

    private static @Nullable ContextNode ownerOf(ContextNode context) {
        ContextNode node = context;
        while (node != null && !(node instanceof ApplicationRoot || node instanceof MemberContext)) {
            node = node.enclosingContext();
        }
        return node;
    }

    private static boolean isExiting(Thread thread) {
        return Stream.of(thread.getStackTrace())
                .anyMatch(frame -> frame.getClassName().equals(Runtime.class.getName()) && frame.getMethodName().equals("exit"));
    }
}
