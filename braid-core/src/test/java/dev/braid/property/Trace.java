package dev.braid.property;

import dev.braid.test.internal.VirtualTimeHost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** The events that occurred while a tree was executed, in order, and any guarantee violations. */
final class Trace {

    /**
     * An event.
     *
     * @param call the number of the call in the tree
     * @param task the index of the task, or -1 if the event concerns the whole call
     */
    record Event(long nanos, String what, int call, int task) {
        @Override
        public String toString() {
            return "%10.3f ms  call %d%s %s".formatted(nanos / 1e6, call, task < 0 ? "" : " task " + task, what);
        }
    }

    /** An upper bound on the number of events that any terminating tree produces. */
    private static final int MAX_EVENTS = 200_000;

    private final VirtualTimeHost host;
    private final List<Event> events = new ArrayList<>();
    private final List<String> violations = new ArrayList<>();

    Trace(VirtualTimeHost host) {
        this.host = host;
    }

    /** Adds an event and returns its position. */
    int add(String what, Call call, int task) {
        if (events.size() > MAX_EVENTS) {
            throw new IllegalStateException("the tree does not come to rest");
        }
        events.add(new Event(host.time(), what, call.number(), task));
        return events.size() - 1;
    }

    /** Returns the position that the next event will have. */
    int position() {
        return events.size();
    }

    /** Records a violation of the guarantee {@code promise} if {@code holds} is false. */
    void require(boolean holds, String promise, Call call, Object... details) {
        if (!holds) {
            violations.add(promise + ": call " + call.number() + " (" + call.run().form() + ") " + Arrays.toString(details));
        }
    }

    List<String> violations() {
        return violations;
    }

    List<Event> events() {
        return events;
    }
}
