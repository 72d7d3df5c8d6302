package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.host.TimerChain;
import java.util.Comparator;
import java.util.Map;
import java.util.Map.Entry;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Detects segments that wait for one another in a cycle, and fails one of them. Such a deadlock can occur only where branches rejoin: one
 * branch is full and another is empty, and the stage that should drain the full branch is waiting for the empty branch.
 *
 * <p>A thread that starts to wait only registers its wait, which is cheap. Shortly afterward, a timer checks all registered waits together.
 * A deadlock is permanent, so a delayed check still finds it. No check is scheduled unless there are new waits.
 */
final class DeadlockDetector {

    /** The delay between the start of a wait and the deadlock check. */
    private static final long CHECK_DELAY_NANOS = 50_000_000;

    /**
     * The extra delay per waiting segment. This is about ten times the cost of checking a segment, so the timer thread still has time for
     * other work.
     */
    private static final long DELAY_PER_WAIT_NANOS = 10_000;

    /** Whether the pipeline has branches. If not, waits are not registered. Written before the start of any stage that reads this flag. */
    private volatile boolean enabled;

    /** The current waits. Each wait gets a new entry object, so that successive waits for the same condition can be told apart. */
    private final Map<Segment, ActiveWait> waiting = new ConcurrentHashMap<>();

    /**
     * Whether a check is scheduled. That check will see all waits registered so far. Set by a thread that starts to wait, and cleared when
     * the check starts.
     */
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private final TimerChain timers = new TimerChain();

    /** A single wait by a segment. This is not a record because instances must be compared by identity. */
    static final class ActiveWait {

        final Wait wait;

        private ActiveWait(Wait wait) {
            this.wait = wait;
        }
    }

    /** Called when a stage with branches is opened. */
    void enable() {
        enabled = true;
    }

    /** Registers the wait of a segment. */
    void enter(Segment segment, Wait wait) {
        if (enabled) {
            waiting.put(segment, new ActiveWait(wait));
            scheduleCheck();
        }
    }

    /** Removes the wait of a segment. */
    void leave(Segment segment) {
        if (enabled) {
            waiting.remove(segment);
        }
    }

    /** Schedules a check after a change that may have created a cycle of waits. Does not block. */
    void scheduleCheck() {
        if (enabled && !isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            timers.schedule(CurrentContext.host(), CHECK_DELAY_NANOS + DELAY_PER_WAIT_NANOS * waiting.size(), this::check);
        }
    }

    /** Called at the end of the run. */
    void end() {
        timers.close();
    }

    // Threads keep running while the check reads their segments one by one, so a single pass may combine states from different moments. The
    // segments that appear stuck are therefore rechecked until two passes agree and each segment is still in its original wait. None of
    // those segments can then have made progress since the first pass, so the final pass saw a consistent snapshot.
    private void check() {
        // Clear the flag first. This check may miss a wait that starts from now on, so such a wait must schedule another check.
        isScheduled.set(false);
        Map<Segment, ActiveWait> stuck = WaitGraph.findStuck(waiting);
        while (!stuck.isEmpty()) {
            Map<Segment, ActiveWait> stillStuck = WaitGraph.findStuck(stuck);
            stillStuck.entrySet().removeIf(entry -> waiting.get(entry.getKey()) != entry.getValue());
            if (stillStuck.size() == stuck.size()) {
                if (extendOne(stuck)) {
                    scheduleCheck(); // the other segments may still be stuck
                } else {
                    failOne(stuck);
                }
                return;
            }
            stuck = stillStuck;
        }
    }

    /**
     * Tries to unblock one of the segments by enlarging a buffer, such as the lane of a small {@code buffer(n)}. Returns false if no buffer
     * can be enlarged.
     */
    private static boolean extendOne(Map<Segment, ActiveWait> stuck) {
        return stuck.values().stream().anyMatch(active -> active.wait.makeRoom().getAsBoolean());
    }

    /**
     * Fails one of the segments that are waiting at a gate, if any. Prefers to fail a reader. If a writer failed, its reader would mistake
     * the failure for the end of the input and continue.
     */
    private static void failOne(Map<Segment, ActiveWait> stuck) {
        stuck.entrySet().stream()
                .filter(entry -> entry.getKey().isAtGate())
                .min(Comparator.comparing(entry -> entry.getValue().wait.fullLane() != null))
                .map(Entry::getKey)
                .ifPresent(segment -> segment.fail(message(stuck)));
    }

    private static String message(Map<Segment, ActiveWait> stuck) {
        String fullLanes = stuck.values().stream()
                .map(active -> active.wait.fullLane())
                .filter(Objects::nonNull)
                .map(Lane::toString)
                .collect(Collectors.joining("; "));
        return "the pipeline is stuck: " + fullLanes + ", but its reader is waiting for an element that is blocked behind them;"
                + " add a buffer(n) to that branch, or enlarge its buffer, to cover how far the other branch can lag behind";
    }
}
