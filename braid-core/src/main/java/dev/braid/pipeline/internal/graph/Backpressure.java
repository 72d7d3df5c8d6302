package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.CurrentContext;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Finds out whether a reader gets no elements only because a splitter upstream waits for room in another branch or group. */
public final class Backpressure {

    private Backpressure() {}

    /**
     * Follows the waits for elements upstream, starting at {@code writers}. Returns how long ago backpressure last held back the segments
     * at which they end: 0 if it still does. If any of these segments has been free for {@code limit}, returns that.
     */
    public static long nanosSince(List<Segment> writers, long limit) {
        long now = CurrentContext.host().nanoTime();
        long longest = -1;
        Set<Segment> visited = new HashSet<>(writers);
        Deque<Segment> pending = new ArrayDeque<>(writers);
        for (Segment segment = pending.poll(); segment != null; segment = pending.poll()) {
            long since = segment.nanosSinceWaitForRoom(now, visited); // a full lane on the way to the reader is no sibling's
            Wait wait = segment.recentWait(now, limit); // if it has just ended, an element may be on its way
            Segment sharedInput = segment.sharedInput();
            if (since < limit) {
                longest = Math.max(longest, since);
            } else if (wait == null && sharedInput != null) { // its thread may be waiting in that segment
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
