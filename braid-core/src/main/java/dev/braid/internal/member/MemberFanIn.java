package dev.braid.internal.member;

import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.wire.Payload;
import org.jspecify.annotations.Nullable;

/** The fan-in for a run on a member. It reports each task's outcome to the caller, and the caller decides how to handle failures. */
final class MemberFanIn extends FanIn<Payload, @Nullable Object> {

    private final MemberRun run;

    MemberFanIn(MemberRun run) {
        this.run = run;
    }

    @Override
    public void onSucceeded(Object task, long index, Payload result) {
        run.onReturned((MemberTask) task, result);
    }

    @Override
    public void onFailed(Object task, long index, Throwable failure) {
        run.onThrew((MemberTask) task, failure);
    }

    @Override
    public void onCancelled(Object task, long index, Throwable cause, @Nullable Throwable thrown) {
        run.onCancelled((MemberTask) task, thrown);
    }

    @Override
    public @Nullable Object result() {
        return null;
    }
}
