package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Detects whether a reader is starved only because an upstream splitter is waiting for buffer space in another branch or group. */
public final class Backpressure {

    private Backpressure() {}

    /**
     * Returns the time since backpressure last blocked the segments that feed {@code writers}, or 0 if those segments are still blocked.
     * Returns {@code limit} if any of those segments has been unblocked for that long. The segments are found by walking upstream from
     * {@code writers}, past every segment that is itself waiting for elements.
     */
    public static long nanosSince(List<Segment> writers, long limit) {
        long now = CurrentContext.host().nanoTime();
        long longest = -1;
        Set<Segment> visited = new HashSet<>(writers);
        Deque<Segment> pending = new ArrayDeque<>(writers);
        for (Segment segment = pending.poll(); segment != null; segment = pending.poll()) {
            long since = segment.nanosSinceWaitForRoom(now, visited); // ignores full lanes that lead to the reader itself
            Wait wait = segment.recentWait(now, limit); // if the wait just finished, an element may be in flight
            Segment sharedInput = segment.sharedInput();
            if (since < limit) {
                longest = Math.max(longest, since);
            } else if (wait == null && sharedInput != null) { // the thread may be waiting inside the shared input
                if (visited.add(sharedInput)) {
                    pending.add(sharedInput);
                }
            } else if (wait == null || wait.fullLane() != null) {
                return limit; // the segment is busy with its source or a function
            } else {
                wait.blockedBy().get().stream().filter(visited::add).forEach(pending::add);
            }
        }
        return longest < 0 ? limit : longest;
    }
}
