package dev.braid.property;

import dev.braid.Outcome;
import dev.braid.property.Tree.Form;
import dev.braid.property.Tree.Run;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Records the completions of a call's tasks in order, and determines whether they stop the run early. */
final class Completions {

    /**
     * The completion of a task or, if {@code task} is -1, the failure of the source or the scope's block.
     *
     * @param cancelled whether the task's outcome is known to be {@code Cancelled}
     * @param position the completion's position in the trace
     * @param at when the completion was recorded, in nanoseconds of virtual time
     */
    record Completion(int task, @Nullable Integer value, @Nullable Throwable thrown, boolean cancelled, int position, long at) {

        static Completion of(int task, Outcome<?> outcome, int position, long at) {
            return switch (outcome) {
                case Outcome.Success<?>(var value, _) -> new Completion(task, (Integer) value, null, false, position, at);
                case Outcome.Failure<?>(Throwable failure, _) -> new Completion(task, null, failure, false, position, at);
                case Outcome.Cancelled<?>(_, var thrown, _) -> new Completion(task, null, thrown.orElseThrow(), true, position, at);
            };
        }

        /** Returns whether a task has thrown and is not known to be cancelled. */
        boolean isFailure() {
            return task >= 0 && thrown != null && !cancelled;
        }
    }

    /** The trace positions between which the outcome of a retry on a new thread was on its way to the task's own thread. */
    private record HandOver(int from, int to) {}

    private final Call call;
    private final Run run;
    private final List<Completion> completions = new ArrayList<>();
    private final List<HandOver> handOvers = new ArrayList<>();
    private int succeeded;

    Completions(Call call) {
        this.call = call;
        this.run = call.run();
    }

    void add(Completion end) {
        // Insert in trace order, because the observer may report completions out of order.
        int place = completions.size();
        while (place > 0 && completions.get(place - 1).position() > end.position()) {
            place--;
        }
        completions.add(place, end);
        if (end.thrown() == null) {
            succeeded++;
        }
    }

    void addHandOver(int from, int to) {
        handOvers.add(new HandOver(from, to));
    }

    /** Returns whether a completion fell into the handover of another. The run may then have recorded either one first. */
    boolean hasOverlap() {
        return handOvers.stream()
                .anyMatch(each -> completions.stream().anyMatch(end -> end.position() > each.from() && end.position() < each.to()));
    }

    /** Returns the trace position by which the run has certainly recorded {@code end}. */
    int recordedBy(Completion end) {
        return handOvers.stream().filter(each -> each.from() == end.position()).mapToInt(HandOver::to).max().orElse(end.position());
    }

    List<Completion> all() {
        return completions;
    }

    int succeeded() {
        return succeeded;
    }

    /** Returns how many tasks have failed. */
    long failures() {
        return completions.stream().filter(Completion::isFailure).count();
    }

    /** Returns how many tasks have finished. */
    int tasks() {
        return (int) completions.stream().filter(end -> end.task() >= 0).count();
    }

    // Early termination

    /** Returns whether {@code end} stops the run. A run stops at the last required success, or at a failure that is not tolerated. */
    boolean decidesRun(Completion end) {
        boolean tooMany = !isToleranceUnknown() && end.isFailure() && failures() > toleratedFailures();
        return end.task() < 0 || tooMany || (run.form().isQuorum() && succeeded == run.successesNeeded());
    }

    /** Returns whether the tolerance is a fraction and the total number of tasks is not known in advance. */
    boolean isToleranceUnknown() {
        boolean counts = run.policy().bounds().percent() >= 0 && !run.form().isQuorum();
        return counts && (run.form() == Form.SCOPE || run.source().kind() != Tree.Source.Kind.COLLECTION);
    }

    /** Returns how many tasks may fail without stopping the run. */
    int toleratedFailures() {
        if (run.form() == Form.CALL) {
            return 0;
        }
        int percent = run.policy().bounds().percent();
        int configured = percent >= 0 ? percent * call.size() / 100 : run.policy().bounds().toleratedFailures();
        boolean isFailFast = run.form().isFailFast() || call.drain().followsFailure();
        return run.form().isQuorum() ? Integer.MAX_VALUE : configured >= 0 ? configured : isFailFast ? 0 : Integer.MAX_VALUE;
    }

    /**
     * Returns the first fatal failure in a task, the source or the block. That failure stopped the run, unless the run had already been
     * cancelled externally.
     */
    Optional<Completion> decidingFailure() {
        int failed = 0;
        for (Completion end : completions) {
            if (end.task() < 0 || (end.isFailure() && ++failed > toleratedFailures())) {
                return Optional.of(end);
            }
        }
        return Optional.empty();
    }

    /**
     * Returns whether the run's outcome may already be decided, even if the run has not noticed or the observer has not reported the
     * deciding completion.
     */
    boolean mayBeDecided() {
        return isQuorumImpossible() || mayExceedTolerance() || mayBeDecidedByUnreportedTasks();
    }

    /** Returns whether too few tasks remain to reach the quorum. The run may not have noticed yet. */
    private boolean isQuorumImpossible() {
        return run.form().isQuorum() && succeeded + call.size() - completions.size() < run.successesNeeded();
    }

    /** Returns whether the failures may turn out to exceed the tolerance once the number of tasks is known. */
    private boolean mayExceedTolerance() {
        return isToleranceUnknown() && (run.form() == Form.SCOPE ? failures() > 0 : failures() > toleratedFailures());
    }

    /** Returns the number of tasks that may have finished but have not been reported to the observer yet. */
    long unreported() {
        return call.hasAttemptPolicy() ? call.attempts().filter(TaskAttempts::mayHaveFinished).count() : 0;
    }

    /** Returns whether completions that have not been reported yet may have stopped the run. */
    private boolean mayBeDecidedByUnreportedTasks() {
        if (!call.hasAttemptPolicy()) {
            return false;
        }
        List<TaskAttempts> unreported = call.attempts().filter(TaskAttempts::mayHaveFinished).toList();
        long succeeding = unreported.stream().filter(TaskAttempts::hasSucceeded).count();
        long failing = unreported.stream().filter(TaskAttempts::mayHaveFailed).count();
        if (run.form().isQuorum()) {
            long possible = succeeded + call.size() - completions.size() - failing;
            return succeeded + succeeding >= run.successesNeeded() || possible < run.successesNeeded();
        }
        return failing > 0 && failures() + failing > (isToleranceUnknown() ? 0 : toleratedFailures());
    }
}
