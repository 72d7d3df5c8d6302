package dev.braid.micrometer;

import dev.braid.Propagator;
import dev.braid.internal.propagation.ComparableSnapshot;
import dev.braid.micrometer.internal.SentThreadLocals;
import io.micrometer.context.ContextSnapshot;
import java.io.ObjectStreamException;
import java.io.Serializable;
import java.util.Map;

/** The thread-locals that a user's factory has captured. Other machines receive {@link SentThreadLocals}. */
final class CapturedThreadLocals implements ComparableSnapshot, Serializable {

    private static final long serialVersionUID = 1;

    private final transient ContextSnapshot captured;

    CapturedThreadLocals(ContextSnapshot captured) {
        this.captured = captured;
    }

    @Override
    public Propagator.Restore set() {
        return captured.setThreadLocals()::close;
    }

    @Override
    public Map<?, ?> values() {
        return captured instanceof Map<?, ?> values ? values : Map.of(); // Micrometer's snapshots are maps
    }

    private Object writeReplace() throws ObjectStreamException {
        return SentThreadLocals.of(values());
    }
}
