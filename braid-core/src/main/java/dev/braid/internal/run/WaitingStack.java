package dev.braid.internal.run;

import java.util.AbstractList;
import java.util.List;

/**
 * The stack of a task that is waiting because of its policy, together with the reason. The reason cannot be a component of
 * {@link dev.braid.RunInfo.TaskInfo}, because a new component would break users' record patterns.
 */
public final class WaitingStack extends AbstractList<StackTraceElement> {

    private final List<StackTraceElement> frames;
    private final String reason;

    WaitingStack(List<StackTraceElement> frames, String reason) {
        this.frames = frames;
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }

    @Override
    public StackTraceElement get(int index) {
        return frames.get(index);
    }

    @Override
    public int size() {
        return frames.size();
    }
}
