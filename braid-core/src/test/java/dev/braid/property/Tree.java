package dev.braid.property;

import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes a random test program: a root run, whose tasks may start nested runs, plus external cancellations and interrupts.
 *
 * @param permits the size of the permit pool that all runs share
 * @param burst the burst size of the shared rate limit
 * @param schedule the seed that determines the thread interleaving
 */
record Tree(Run run, List<ExternalEvent> externalEvents, int permits, int burst, long schedule) {

    Tree(Run run, List<ExternalEvent> externalEvents, long schedule) {
        this(run, externalEvents, 1, 1, schedule);
    }

    /** A cancellation or interrupt from a thread outside the tree, {@code atMillis} after the start. */
    record ExternalEvent(int atMillis, Action action) {
        enum Action {
            CANCEL_THE_ROOT,
            CANCEL_A_SCOPE,
            DRAIN_THE_ROOT,
            INTERRUPT_THE_CALLER
        }

        @Override
        public String toString() {
            return action + " at " + atMillis + " ms";
        }
    }

    /**
     * One call to a method such as {@code map}. For a scope, {@code tasks} contains only the block, which forks the actual tasks.
     *
     * @param resultsWanted the size of the quorum, or how many results are read from a stream before the stream is closed
     * @param barrier whether each task first waits until all tasks have started
     */
    record Run(Form form, int resultsWanted, Policy policy, Source source, boolean barrier, List<Body> tasks) {

        int successesNeeded() {
            return form == Form.FIRST_SUCCESS ? 1 : resultsWanted;
        }

        /** Returns how many tasks a per-key limit may defer. */
        int maxDeferred() {
            boolean inMemory = form == Form.SCOPE || source.kind() == Source.Kind.COLLECTION;
            return inMemory && !form.hasWindow() && policy.window() == 0 ? Integer.MAX_VALUE : policy.effectiveWindow();
        }

        @Override
        public String toString() {
            String from = form == Form.SCOPE ? "" : " of " + tasks.size() + " from " + source;
            String head = form + (form.isCounted() ? "(" + resultsWanted + ")" : "") + from + ", " + policy
                    + (barrier ? ", all tasks wait for one another" : "");
            String bodies = tasks.stream().map(Body::toString).collect(Collectors.joining("\n"));
            return bodies.isEmpty() ? head : head + "\n" + bodies.indent(2).stripTrailing();
        }
    }

    enum Form {
        MAP,
        FOR_EACH,
        OUTCOMES,
        FIRST_SUCCESS,
        QUORUM,
        COLLECT,
        STREAM,
        SCOPE,
        /** Runs exactly one task. */
        CALL;

        boolean isCounted() {
            return this == QUORUM || this == STREAM;
        }

        /** Returns whether the first task failure cancels the run, unless the policy tolerates that failure. */
        boolean isFailFast() {
            return this == MAP || this == FOR_EACH || this == COLLECT || this == STREAM || this == SCOPE || this == CALL;
        }

        boolean isQuorum() {
            return this == FIRST_SUCCESS || this == QUORUM;
        }

        /** Returns whether a window limits the number of buffered results. */
        boolean hasWindow() {
            return this == COLLECT || this == STREAM;
        }
    }

    /**
     * The options of a run. A value of 0 leaves an option unset, so a {@code limit} of 0 means unlimited.
     *
     * @param contextTimeoutMillis the timeout of the context in which the run is called
     * @param batchSize how many tasks a worker claims at once, if the run allows batching
     */
    record Policy(
            int limit,
            boolean threadPerTask,
            boolean interrupts,
            int timeoutMillis,
            int taskTimeoutMillis,
            int contextTimeoutMillis,
            int window,
            ObserverKind observerKind,
            int batchSize,
            Bounds bounds,
            AttemptPolicy attemptPolicy) {

        Policy(
                int limit,
                boolean threadPerTask,
                boolean interrupts,
                int timeoutMillis,
                int taskTimeoutMillis,
                int contextTimeoutMillis,
                int window,
                ObserverKind observerKind,
                int batchSize) {
            this(
                    limit,
                    threadPerTask,
                    interrupts,
                    timeoutMillis,
                    taskTimeoutMillis,
                    contextTimeoutMillis,
                    window,
                    observerKind,
                    batchSize,
                    Bounds.NONE,
                    AttemptPolicy.ONCE);
        }

        Policy withBatchSize(int other) {
            return with(observerKind, other, bounds, attemptPolicy);
        }

        /** Under {@code withOrderPer}, the copy also gets an observer, because only an observer sees a skipped task. */
        Policy withBounds(Bounds other) {
            boolean needsObserver = observerKind == ObserverKind.NONE && other.isOrdered();
            return with(needsObserver ? ObserverKind.CHECKS : observerKind, batchSize, other, attemptPolicy);
        }

        /**
         * Returns a copy with the given attempt policy. If that policy has any effect, the copy also gets an observer, because only an
         * observer can tell which attempt was a task's last.
         */
        Policy withAttemptPolicy(AttemptPolicy other) {
            boolean needsObserver = observerKind == ObserverKind.NONE && other.isSet();
            return with(needsObserver ? ObserverKind.CHECKS : observerKind, batchSize, bounds, other.isSet() ? other : AttemptPolicy.ONCE);
        }

        private Policy with(ObserverKind otherObserverKind, int otherBatchSize, Bounds otherBounds, AttemptPolicy otherAttemptPolicy) {
            return new Policy(
                    limit,
                    threadPerTask,
                    interrupts,
                    timeoutMillis,
                    taskTimeoutMillis,
                    contextTimeoutMillis,
                    window,
                    otherObserverKind,
                    otherBatchSize,
                    otherBounds,
                    otherAttemptPolicy);
        }

        /** Returns the maximum number of buffered results in a form that has a window: either the configured size or the default. */
        int effectiveWindow() {
            return window != 0 ? window : limit == 0 ? 256 : 2 * limit;
        }

        /** Returns whether an attempt may be cancelled even though its run is not. */
        boolean cancelsAttempts() {
            return taskTimeoutMillis != 0 || attemptPolicy.isHedged();
        }

        @Override
        public String toString() {
            return (limit == 0 ? "unlimited" : "limit " + limit)
                    + (threadPerTask ? ", threadPerTask" : "")
                    + (interrupts ? "" : ", withoutInterrupts")
                    + (timeoutMillis == 0 ? "" : ", timeout " + timeoutMillis)
                    + (taskTimeoutMillis == 0 ? "" : ", taskTimeout " + taskTimeoutMillis)
                    + (contextTimeoutMillis == 0 ? "" : ", context timeout " + contextTimeoutMillis)
                    + (window == 0 ? "" : ", window " + window)
                    + (observerKind == ObserverKind.NONE ? "" : ", observer that " + observerKind)
                    + (batchSize == 1 ? "" : ", batchSize " + batchSize)
                    + bounds
                    + attemptPolicy;
        }
    }

    /**
     * The per-key limit and the failure tolerance of a run.
     *
     * @param keys the number of different keys; 0 for no limit per key
     * @param perKey how many tasks with the same key may run at once; 0 for {@code withOrderPer}
     * @param toleratedFailures how many tasks may fail; negative for the form's default
     * @param percent the percentage of tasks that may fail, which replaces {@code toleratedFailures}; negative if not set
     * @param partial whether {@code outcomes} returns partial results at the deadline
     * @param drains whether a failure drains the run instead of cancelling it
     */
    record Bounds(int keys, int perKey, int toleratedFailures, int percent, boolean partial, boolean drains) {

        static final Bounds NONE = new Bounds(0, 1, -1, -1, false, false);

        boolean isOrdered() {
            return keys != 0 && perKey == 0;
        }

        int slotsPerKey() {
            return Math.max(1, perKey);
        }

        int keyOf(int task) {
            return task % keys;
        }

        @Override
        public String toString() {
            return (keys == 0 ? "" : ", " + (isOrdered() ? "in order" : perKey) + " for each of " + keys + " keys")
                    + (percent < 0 ? "" : ", tolerating " + percent + " %")
                    + (toleratedFailures < 0 || percent >= 0 ? "" : ", tolerating " + toleratedFailures)
                    + (partial ? ", partial on deadline" : "")
                    + (drains ? ", draining on failure" : "");
        }
    }

    enum ObserverKind {
        NONE,
        CHECKS,
        THROWS
    }

    /**
     * The source of a run's tasks. Depending on {@code behavior}, the source may sleep, throw or block once, before the task at index
     * {@code at}. Alternatively, it may yield before every task.
     */
    record Source(Kind kind, Behavior behavior, int at) {
        enum Kind {
            COLLECTION,
            ITERATOR,
            STREAM
        }

        enum Behavior {
            PLAIN,
            YIELDS,
            SLEEPS,
            THROWS,
            BLOCKS
        }

        @Override
        public String toString() {
            return behavior == Behavior.PLAIN ? "" + kind : kind + " that " + behavior + " at " + at;
        }
    }

    /** The program of a task or a scope's block: a list of steps, followed by a return or a throw. */
    record Body(List<Step> steps, End end) {

        @Override
        public String toString() {
            return "- " + steps.stream().map(step -> step + ", ").collect(Collectors.joining()) + end;
        }
    }

    enum End {
        RETURNS,
        RETURNS_NULL,
        THROWS_CHECKED,
        THROWS_UNCHECKED,
        THROWS_ERROR,
        THROWS_SHARED,
        THROWS_INTERRUPTED,
        THROWS_CANCELLED
    }

    /**
     * A step in a task. Where a step has a {@code level}, 0 denotes the task's own call, 1 the enclosing call, and so on. Levels beyond the
     * root denote the root.
     */
    sealed interface Step {
        record Yield() implements Step {}

        record Sleep(int millis) implements Step {}

        /** Simulates CPU-bound work by advancing the clock without letting other threads run. */
        record Compute(int millis) implements Step {}

        /** Sleeps, and swallows all interrupts meanwhile. */
        record IgnoreInterrupts(int millis) implements Step {}

        /** Blocks until the task is interrupted or, if interrupts are disabled, until its context is cancelled. */
        record UntilCancelled() implements Step {}

        /** Performs steps inside a shield, as cleanup code does. */
        record Shield(List<Step> steps) implements Step {}

        /** Registers an onCancel action. If {@code deregistered} is true, the action is removed when the task finishes. */
        record OnCancel(boolean deregistered) implements Step {}

        record NestedRun(Run run) implements Step {
            @Override
            public String toString() {
                return "\n" + run.toString().indent(4) + "  then ";
            }
        }

        /** Cancels the context of a call. */
        record CancelContext(int level) implements Step {}

        /** Drains the context of a call. */
        record DrainContext(int level) implements Step {}

        /**
         * Sets the interrupt status of the task's own thread, like code that catches an {@code InterruptedException} but cannot rethrow it.
         */
        record InterruptSelf() implements Step {}

        record InterruptCaller(int level) implements Step {}

        /** Forks a task into the call at {@code level}. Does nothing unless that call is a scope. */
        record Fork(int level, Body body) implements Step {
            @Override
            public String toString() {
                String where = level == 0 ? "" : " into the call " + level + " out";
                return "\n" + ("fork" + where + "\n" + body.toString().indent(2)).indent(4) + "  then ";
            }
        }

        /** Invokes {@code Scope.cancel} on the call at {@code level}, bypassing its context. Does nothing unless that call is a scope. */
        record CancelScope(int level) implements Step {}

        /** Joins the scope, and catches any exception if {@code caught} is true. Valid only in a scope's block. */
        record Join(boolean caught) implements Step {}

        /** Calls {@code joinOutcomes} on every nth fork in reverse order, where n is {@code every}. Valid only in a scope's block. */
        record JoinOutcomes(int every) implements Step {}
    }

    @Override
    public String toString() {
        return run + (externalEvents.isEmpty() ? "" : "\noutside: " + externalEvents) + "\nschedule: " + schedule;
    }
}
