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
 * Finds segments that wait for one another in a cycle, and fails one of them. That can only happen where branches come together again: one
 * branch is full, the other empty, and the stage that would read the full one waits for the empty one.
 *
 * <p>A thread that begins to wait only registers its wait, which is cheap. A timer checks all waits a little later, once for all that have
 * been registered meanwhile: a cycle does not go away, so the check finds it. Without new waits there is no check.
 */
final class DeadlockDetector {

    /** How long after a wait begins it is checked. */
    private static final long CHECK_DELAY_NANOS = 50_000_000;

    /**
     * Added to the delay for each waiting segment: some ten times the cost of checking it, because the timer's thread has other work too.
     */
    private static final long DELAY_PER_WAIT_NANOS = 10_000;

    /** Whether the pipeline has branches; without them nothing is registered. Written before the stages that read it run. */
    private volatile boolean enabled;

    /** The waits at this time. Each has an entry object of its own, so that two waits for the same thing differ. */
    private final Map<Segment, ActiveWait> waiting = new ConcurrentHashMap<>();

    /** A check is scheduled that will see all waits registered so far. Set by a thread that begins to wait, reset as the check begins. */
    private final AtomicBoolean isScheduled = new AtomicBoolean();

    private final TimerChain timers = new TimerChain();

    /** One wait of one segment. Not a record, because each must be equal to itself only. */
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

    /** Called after a change that may have closed a cycle. Does not block. */
    void scheduleCheck() {
        if (enabled && !isScheduled.get() && isScheduled.compareAndSet(false, true)) {
            timers.schedule(CurrentContext.host(), CHECK_DELAY_NANOS + DELAY_PER_WAIT_NANOS * waiting.size(), this::check);
        }
    }

    /** Called at the end of the run. */
    void end() {
        timers.close();
    }

    // Threads continue while the check reads their segments one by one, so one pass may combine states from different moments. Therefore
    // the segments found are checked again, until a pass finds the same ones, each still in the wait in which it was first seen. Then none
    // of them has moved since the first pass, and what the second pass saw held at one time.
    private void check() {
        isScheduled.set(false); // first: a thread that begins to wait from here on may be missed, and schedules the next check
        Map<Segment, ActiveWait> stuck = WaitGraph.findStuck(waiting);
        while (!stuck.isEmpty()) {
            Map<Segment, ActiveWait> stillStuck = WaitGraph.findStuck(stuck);
            stillStuck.entrySet().removeIf(entry -> waiting.get(entry.getKey()) != entry.getValue());
            if (stillStuck.size() == stuck.size()) {
                if (extendOne(stuck)) {
                    scheduleCheck(); // the others may still be stuck
                } else {
                    failOne(stuck);
                }
                return;
            }
            stuck = stillStuck;
        }
    }

    /** Makes room for one of the segments, for example in a lane with a small {@code buffer(n)}; returns false if none allows that. */
    private static boolean extendOne(Map<Segment, ActiveWait> stuck) {
        return stuck.values().stream().anyMatch(active -> active.wait.makeRoom().getAsBoolean());
    }

    /**
     * Fails a segment that waits at a gate, if there is one. Prefers a reader: if a writer failed, its reader would take that for the end
     * of its input and continue.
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
