package dev.braid.property;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Models whether a call is draining. A drain stops a call as a cancellation does, but excuses no interrupt and no stopped nested call. */
final class DrainModel {

    private final Call call;

    /** The calls of a scope's block, to which a request also applies. */
    private final List<DrainModel> ofBlock = new ArrayList<>();

    private boolean mayBeRequested;

    /** Whether {@code drain()} has returned true. */
    private boolean isRequested;

    /** Whether the scope's block has thrown an exception that is either a failure or the report of a cancellation. */
    private boolean mayBlockHaveFailed;

    /** Creates the model of a call. {@code ofScope} is null unless a scope's block makes the call, outside a shield. */
    DrainModel(Call call, @Nullable DrainModel ofScope) {
        this.call = call;
        if (ofScope != null) {
            ofScope.ofBlock.add(this);
            mayBeRequested = ofScope.mayBeRequested;
            isRequested = ofScope.isRequested;
        }
    }

    /** Drains the context of the call, unless the call has already returned. */
    void request() {
        if (!call.hasReturned()) {
            call.recordDrain();
            withBlockCalls().forEach(model -> model.mayBeRequested = true);
            if (call.context().drain()) {
                withBlockCalls().forEach(model -> model.isRequested = true);
            }
        }
    }

    private List<DrainModel> withBlockCalls() {
        List<DrainModel> all = new ArrayList<>(List.of(this));
        ofBlock.forEach(model -> all.addAll(model.withBlockCalls()));
        return all;
    }

    /** Checks an interrupted read. A drain cancels the call to end a read that blocks, but only once the tasks have finished. */
    void sourceInterrupted() {
        if (isPossible() && !call.mayCancelTasks()) {
            call.require(call.runningTasks() == 0, "a drain interrupts no read while tasks are running", call.runningTasks());
            call.recordPossibleCancel();
        }
    }

    void blockMayHaveFailed() {
        mayBlockHaveFailed = true;
    }

    boolean mayBeRequested() {
        return mayBeRequested;
    }

    boolean isRequested() {
        return isRequested;
    }

    /** Returns whether a failure drains the call instead of cancelling it. */
    boolean followsFailure() {
        return call.run().policy().bounds().drains() && !call.run().form().isQuorum();
    }

    /** Returns whether the call may be draining, for either reason. */
    boolean isPossible() {
        return mayBeRequested || (followsFailure() && (call.mayBeDecided() || mayBlockHaveFailed));
    }
}
