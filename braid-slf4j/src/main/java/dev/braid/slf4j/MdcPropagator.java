package dev.braid.slf4j;

import dev.braid.Propagator;
import java.io.Serializable;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Propagates the caller's {@link MDC} to tasks. Values that a task adds are removed when it finishes and are never visible to the caller.
 *
 * <pre>{@code
 * static final FanOut CRAWL = FanOut.limit(64).withPropagator(new MdcPropagator());
 * }</pre>
 *
 * <p>MDC stacks ({@code pushByKey}) are not propagated, because SLF4J provides no way to list them. This class is stateless and
 * thread-safe.
 */
public final class MdcPropagator implements Propagator {

    /** Creates a propagator. */
    public MdcPropagator() {}

    @Override
    public Snapshot capture() {
        Map<String, String> captured = MDC.getCopyOfContextMap();
        return new MdcSnapshot(captured == null ? null : new HashMap<>(captured)); // the copy may be of any class
    }

    /** The values of one thread. They also go along to other machines. */
    private record MdcSnapshot(@Nullable HashMap<String, String> values) implements Snapshot, Serializable {

        private static final long serialVersionUID = 1;

        @Override
        public Restore set() {
            Map<String, String> before = MDC.getCopyOfContextMap();
            replaceBy(values);
            return () -> replaceBy(before);
        }
    }

    private static void replaceBy(@Nullable Map<String, String> values) {
        if (values == null) {
            MDC.clear(); // not all back ends accept an empty or null map
        } else {
            MDC.setContextMap(values);
        }
    }

    @Override
    public String toString() {
        return "MDC";
    }
}
