package dev.braid.property;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.FanOutException;
import dev.braid.Outcome;
import dev.braid.TaskSkippedException;
import dev.braid.TaskTimeoutException;
import dev.braid.property.Completions.Completion;
import dev.braid.property.Tree.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks a finished call's result or exception against the recorded completions of its tasks. */
final class ResultChecks {

    static final int MAX_SUPPRESSED = 16;

    private ResultChecks() {}

    /** Checks a call that has just returned {@code result} or thrown {@code thrown}. Must run on the caller's thread. */
    static void check(Call call, @Nullable Object result, @Nullable Throwable thrown) {
        if (call.mustBeRejected()) {
            boolean lazy = call.run().form() == Form.STREAM && call.run().resultsWanted() == 0 && thrown == null;
            call.require(lazy || isRejection(thrown), "a run is rejected if an enclosing task holds permits of its pool", thrown);
            call.require(call.startedTasks() == 0, "no task of a rejected run starts", call.startedTasks());
            return;
        }
        if (call.run().form() == Form.SCOPE) {
            call.block().ifPresent(block -> ScopeExitChecks.check(call, block, result, thrown));
            return;
        }
        if (thrown == null) {
            checkReturned(call, result);
        } else {
            checkThrown(call, thrown);
            checkSuppressed(call, thrown);
            call.sourceChecks().requireNothingLost(thrown);
        }
        checkFirstFailure(call, thrown);
        checkInterrupts(call, thrown);
    }

    private static boolean isRejection(@Nullable Throwable thrown) {
        return thrown instanceof IllegalStateException
                && String.valueOf(thrown.getMessage()).contains("held by an enclosing task");
    }

    // Results

    private static void checkReturned(Call call, @Nullable Object result) {
        Form form = call.run().form();
        int tasks = call.run().tasks().size();
        List<@Nullable Integer> successes = values(call.completions().all().stream().filter(end -> end.thrown() == null));
        boolean isRead = form != Form.STREAM || call.run().resultsWanted() > 0;
        boolean partial = form == Form.OUTCOMES && (call.isPartial() || call.drain().isPossible());
        call.require(!call.wasCancelledAtStart() || !isRead || partial, "P3 a call in a cancelled context is cancelled");
        switch (form) {
            case MAP, COLLECT -> call.require(valuesInTaskOrder(call).equals(result), "P7 results are in the order of tasks", result);
            case CALL -> call.require(successes.equals(Collections.singletonList(result)), "the result of the call is returned", result);
            case FOR_EACH -> {}
            case OUTCOMES -> checkOutcomes(call, (List<?>) result, partial);
            case FIRST_SUCCESS -> call.require(
                    startsWith(call, Collections.singletonList(result), successes), "the first success is returned", result);
            case QUORUM -> {
                call.require(((List<?>) result).size() == call.run().resultsWanted(), "a quorum has the wanted size", result);
                call.require(startsWith(call, (List<?>) result, successes), "P7 a quorum holds the first successes, as completed", result);
            }
            case STREAM -> call.require(
                    startsWith(call, (List<?>) result, successes), "P7 a stream gives results as completed", result, successes);
            case SCOPE -> throw new AssertionError();
        }
        if (call.run().policy().attemptPolicy().hasDiscardAction()) {
            (result instanceof List<?> all ? all.stream() : Stream.ofNullable(result))
                    .map(each -> each instanceof Outcome.Success<?>(var value, _) ? value : each)
                    .filter(Integer.class::isInstance)
                    .forEach(task -> call.require(!call.attempts((Integer) task).isDiscarded(), "no returned result is discarded", task));
        }
        boolean readToEnd = form != Form.STREAM || ((List<?>) result).size() < call.run().resultsWanted();
        if (!form.isQuorum() && readToEnd && !partial) {
            long ended = call.completions().all().stream().filter(end -> end.task() >= 0).count();
            call.require(ended == tasks, "every task has an outcome", ended);
        }
    }

    /** Returns whether {@code result} is a prefix of the successes. If the completion order cannot be observed, any subset is accepted. */
    private static boolean startsWith(Call call, List<?> result, List<@Nullable Integer> successes) {
        if (call.isOrderObservable()) {
            return successes.size() >= result.size() && successes.subList(0, result.size()).equals(result);
        }
        List<@Nullable Integer> remaining = new ArrayList<>(successes);
        return result.stream().allMatch(remaining::remove);
    }

    private static List<@Nullable Integer> values(Stream<Completion> ends) {
        return ends.<@Nullable Integer>map(Completion::value).toList();
    }

    private static List<@Nullable Integer> valuesInTaskOrder(Call call) {
        return values(call.completions().all().stream()
                .filter(end -> end.thrown() == null)
                .sorted(Comparator.comparingInt(Completion::task)));
    }

    private static void checkOutcomes(Call call, List<?> outcomes, boolean partial) {
        // Partial outcomes for an iterator cover the elements that it has produced, and one more may stand for the rest.
        boolean all = !partial || call.run().source().kind() == Tree.Source.Kind.COLLECTION;
        int tasks = call.run().tasks().size();
        boolean isDrained = call.drain().isPossible();
        int size = outcomes.size();
        boolean fits = all ? size == tasks : size <= tasks + 1 && size >= call.startedTasks();
        call.require(size == tasks || (size > 0 && outcomes.getLast() instanceof Outcome.Cancelled),
                "P3 the outcomes of a partial call do not look complete", outcomes);
        call.require(fits, "outcomes returns one outcome for each task", outcomes.size());
        for (int task = 0; task < outcomes.size(); task++) {
            Outcome<?> outcome = (Outcome<?>) outcomes.get(task);
            call.require(matches(call, task, outcome), "P6 an outcome reports how its task ended", task, outcome);
            boolean late = outcome instanceof Outcome.Cancelled<?>(Throwable cause, _, _)
                    && cause instanceof DeadlineExceededException;
            call.require(!(outcome instanceof Outcome.Cancelled<?>) || (partial && late) || isDrained,
                    "only tasks that have not ended by the deadline are cancelled", outcome);
        }
    }

    /** Returns whether {@code outcome} matches the recorded completion of the task. */
    static boolean matches(Call call, int task, Outcome<?> outcome) {
        Optional<Completion> ended = call.completions().all().stream().filter(end -> end.task() == task).findFirst();
        if (ended.isEmpty()) {
            return outcome instanceof Outcome.Cancelled<?>(_, var thrown, int attempts) && thrown.isEmpty() && attempts == 0;
        }
        Completion end = ended.get();
        if (outcome.attempts() != (call.hasAttemptPolicy() && !call.isSkipped(task) ? call.attempts(task).reportedAttempts() : 1)) {
            return false;
        }
        return switch (outcome) {
            case Outcome.Success<?>(var value, _) -> end.thrown() == null && Objects.equals(value, end.value());
            case Outcome.Failure<?>(Throwable failure, _) -> !end.cancelled() && matches(end, failure);
            case Outcome.Cancelled<?>(_, var thrown, _) -> Attempt.standsFor(end.thrown(), thrown.orElseThrow());
        };
    }

    // Exceptions

    /** Checks that {@code thrown} is explained by a failure, an interrupt, a deadline, a cancellation or an impossible quorum. */
    static void checkThrown(Call call, Throwable thrown) {
        Optional<Completion> reportedEnd = call.completions().all().stream()
                .filter(end -> !end.cancelled() && matches(end, thrown))
                .findFirst();
        if (reportedEnd.isPresent()) {
            checkFailure(call, reportedEnd.get(), thrown);
        } else if (isInterrupt(thrown)) {
            call.require(
                    call.interruptChecks().mayBeInterrupted(),
                    "P5 a caller that was not interrupted sees no interrupt", thrown);
        } else if (thrown instanceof DeadlineExceededException) {
            call.require(call.hasExpired(), "P9 a DeadlineExceededException is thrown only after a deadline", thrown);
        } else if (thrown instanceof CancelledException) {
            boolean isExplained = call.mayHaveBeenCancelledFromOutside() || call.drain().mayBeRequested();
            call.require(isExplained, "a CancelledException is thrown only after a cancel or a drain", thrown);
        } else {
            call.require(
                    call.run().form().isQuorum()
                            && thrown instanceof IllegalArgumentException
                            && call.run().tasks().size() < call.run().successesNeeded(),
                    "P2 any other exception is a failure of a task", thrown);
        }
    }

    private static void checkFailure(Call call, Completion reportedEnd, Throwable thrown) {
        Form form = call.run().form();
        Stream<Completion> failures = call.completions().all().stream().filter(end -> end.task() < 0 || end.isFailure());
        if (call.completions().isToleranceUnknown() || !call.isOrderObservable()) {
            return; // the test cannot tell which failure stopped the run
        }
        if (form == Form.OUTCOMES && call.completions().toleratedFailures() == Integer.MAX_VALUE) {
            call.require(reportedEnd.task() < 0, "outcomes throws no task's failure", thrown);
        } else if (!form.isQuorum() || reportedEnd.task() >= 0) {
            Optional<Completion> first =
                    form.isQuorum() ? failures.filter(end -> end.task() >= 0).findFirst() : call.completions().decidingFailure();
            call.require(matches(first.orElseThrow(), thrown), "P2 the first failure is thrown", thrown, first);
        }
        if (form.isQuorum() && reportedEnd.task() >= 0) {
            long failed = call.completions().all().stream().filter(Completion::isFailure).count();
            call.require(call.run().tasks().size() - failed < call.run().successesNeeded(), "a quorum fails only once it is impossible");
        }
    }

    /** Checks that no later exception masks the first failure. */
    static void checkFirstFailure(Call call, @Nullable Throwable thrown) {
        boolean closedEarly = call.run().form() == Form.STREAM && thrown == null;
        Optional<Completion> first = call.completions().decidingFailure();
        if (call.run().form().isQuorum() || first.isEmpty() || call.completions().isToleranceUnknown() || !call.isOrderObservable()) {
            return;
        }
        if (thrown == null) {
            // A reader may close the stream before reaching the failure.
            boolean enough = closedEarly && call.run().resultsWanted() <= call.deliveredResults();
            boolean isOutcome = call.run().form() == Form.OUTCOMES && call.drain().isPossible();
            call.require(call.isPartial() || enough || isOutcome, "P2 a failure is thrown", first);
        } else if (call.run().form() == Form.OUTCOMES && call.drain().followsFailure()) {
            // The failure was to be an outcome, so whatever ends the drain is thrown instead.
            Throwable failure = Objects.requireNonNull(first.get().thrown());
            boolean isKept = isReported(thrown, failure) || Arrays.stream(thrown.getSuppressed()).anyMatch(each -> matches(failure, each));
            call.require(isKept || !call.isBeforeCancel(first.get()), "P2 the failure that drained outcomes is not lost", thrown, first);
        } else if (call.isBeforeCancel(first.get()) && !matches(first.get(), thrown)) {
            Throwable bare = thrown instanceof FanOutException ? thrown.getCause() : thrown;
            call.require(
                    isInterrupt(thrown) && Arrays.stream(bare.getSuppressed()).anyMatch(other -> matches(first.get(), other)),
                    "P2 only an interrupt replaces the first failure, which is then suppressed in it", thrown, first);
        }
    }

    /** Returns whether {@code failure} represents the exception that a task, source or block threw. */
    static boolean matches(Completion end, Throwable failure) {
        Throwable thrown = end.thrown();
        return thrown != null && matches(thrown, failure);
    }

    /**
     * Returns whether {@code failure} represents {@code thrown}. The failure may be {@code thrown} itself, a wrapper around {@code thrown},
     * or the exception for a timeout that expired before the task threw.
     */
    static boolean matches(Throwable thrown, Throwable failure) {
        if (thrown instanceof Attempt.Late) {
            return failure instanceof TaskTimeoutException timeout && String.valueOf(timeout.getMessage()).contains("keepingLateResults");
        }
        if (thrown instanceof Attempt.Skipped) {
            return failure instanceof TaskSkippedException && matches(thrown.getCause(), failure.getCause());
        }
        boolean wrapped = failure instanceof FanOutException wrapper && wrapper.getCause() == thrown;
        // If a task throws after its timeout, the exception is added to the TaskTimeoutException as a suppressed exception, unless that
        // would create a cycle.
        boolean timedOut = failure instanceof TaskTimeoutException
                && (Arrays.asList(failure.getSuppressed()).contains(thrown) || refersTo(thrown, failure));
        return failure == thrown || wrapped || timedOut;
    }

    /**
     * Returns whether {@code failure} is reachable from {@code thrown}, or is legitimately omitted. The failure may be omitted if
     * {@code thrown} already has the maximum number of suppressed exceptions, or if adding the failure would create a cycle.
     */
    static boolean isReported(Throwable thrown, Throwable failure) {
        Throwable bare = thrown instanceof FanOutException ? thrown.getCause() : thrown;
        return refersTo(thrown, failure)
                || Stream.of(thrown, bare).anyMatch(each -> each.getSuppressed().length >= MAX_SUPPRESSED || refersTo(failure, each));
    }

    /** Returns whether {@code target} is {@code thrown}, or can be reached from {@code thrown} through causes and suppressed exceptions. */
    static boolean refersTo(Throwable thrown, Throwable target) {
        return thrown == target
                || (thrown.getCause() != null && refersTo(thrown.getCause(), target))
                || Arrays.stream(thrown.getSuppressed()).anyMatch(suppressed -> refersTo(suppressed, target));
    }

    static boolean isInterrupt(Throwable thrown) {
        return thrown instanceof InterruptedException
                || (thrown instanceof FanOutException && thrown.getCause() instanceof InterruptedException);
    }

    static void checkSuppressed(Call call, Throwable thrown) {
        Throwable[] suppressed = thrown.getSuppressed();
        Set<Throwable> distinct = Collections.newSetFromMap(new IdentityHashMap<>());
        distinct.addAll(Arrays.asList(suppressed));
        call.require(distinct.size() == suppressed.length, "P2 no failure is suppressed twice", (Object[]) suppressed);
        call.require(suppressed.length <= MAX_SUPPRESSED, "P2 at most 16 are suppressed", suppressed.length);
        call.require(!distinct.contains(thrown), "P2 nothing is suppressed in itself", thrown);
    }

    // Interrupts of the caller

    static void checkInterrupts(Call call, @Nullable Throwable thrown) {
        boolean interruptThrown = thrown != null && isInterrupt(thrown);
        boolean interrupted = Thread.currentThread().isInterrupted();
        // A shield defers the interrupt until the caller leaves the shield, so the interrupt is not lost.
        boolean reported = interruptThrown || interrupted || call.interruptChecks().isInShield();
        call.require(call.interruptChecks().userInterrupts() == 0 || reported, "P2 no interrupt of the caller is lost", thrown);
        call.require(!interrupted || call.interruptChecks().mayBeInterrupted(), "P5 no interrupt leaks out of a call");
    }
}
