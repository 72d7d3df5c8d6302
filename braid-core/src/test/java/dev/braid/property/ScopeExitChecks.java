package dev.braid.property;

import dev.braid.DeadlineExceededException;
import dev.braid.property.Completions.Completion;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks how a scope exited. If its block threw, the scope must throw that exception. Otherwise, the scope must throw the first failure,
 * unless a join has already reported that failure.
 */
final class ScopeExitChecks {

    private ScopeExitChecks() {}

    static void check(Call call, ScopeBlock block, @Nullable Object result, @Nullable Throwable thrown) {
        block.check();
        if (thrown == null) {
            checkReturned(call, block, result);
        } else {
            checkThrown(call, block, thrown);
            ResultChecks.checkSuppressed(call, thrown);
        }
        ResultChecks.checkInterrupts(call, thrown);
    }

    private static void checkReturned(Call call, ScopeBlock block, @Nullable Object result) {
        call.require(block.blockFailure() == null, "a scope throws the exception of its block", block.blockFailure());
        call.require(Objects.equals(result, block.result()), "a scope returns the result of its block", result);
        call.require(!call.wasCancelledAtStart() || call.isPartial(), "P3 a scope in a cancelled context is cancelled");
        Optional<Completion> first = firstFailure(call);
        boolean excused = block.isCauseKnown() || block.mayBeCancelledByScope();
        call.require(first.isEmpty() || excused, "P2 a failure that no join has reported is thrown", first);
    }

    private static void checkThrown(Call call, ScopeBlock block, Throwable thrown) {
        Throwable blockFailure = block.blockFailure();
        if (thrown != blockFailure) {
            boolean interrupt = ResultChecks.isInterrupt(thrown);
            boolean otherReason = blockFailure != null || interrupt;
            call.require(otherReason || !block.isCancelledByScope(), "leaving a scope that Scope.cancel cancelled throws nothing", thrown);
            call.require(otherReason || thrown != block.joinFailure(), "an exception that the block caught is not thrown again", thrown);
            boolean repeated = blockFailure instanceof DeadlineExceededException && Objects.equals(thrown.getMessage(), blockFailure.getMessage());
            boolean kept = blockFailure == null || repeated || ResultChecks.isReported(thrown, blockFailure);
            call.require(kept, "P2 the exception of the block is not lost", thrown, blockFailure);
            ResultChecks.checkThrown(call, thrown);
        }
        Throwable joinFailure = block.joinFailure();
        // If the join's exception already refers to the thrown exception, the thrown exception cannot refer back without creating a cycle.
        boolean shownByJoin = joinFailure != null && ResultChecks.refersTo(joinFailure, thrown);
        firstFailure(call).ifPresent(end -> call.require(
                shownByJoin
                        || ResultChecks.matches(end, thrown)
                        || Arrays.stream(thrown.getSuppressed()).anyMatch(suppressed -> ResultChecks.matches(end, suppressed))
                        || ResultChecks.isReported(thrown, Objects.requireNonNull(end.thrown())),
                "P2 nothing hides the first failure", thrown, end));
    }

    /** Returns the failure that cancelled the scope, if that failure is known for certain. */
    private static Optional<Completion> firstFailure(Call call) {
        boolean unknown = call.completions().isToleranceUnknown() || !call.isOrderObservable();
        return unknown ? Optional.empty() : call.completions().decidingFailure().filter(call::isBeforeCancel);
    }
}
