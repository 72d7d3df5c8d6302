package dev.braid.property;

import java.util.List;
import java.util.stream.Collectors;

/**
 * A random program as a value: a run, whose tasks may call further runs, and events that come from outside.
 *
 * @param permits the size of the permit pool that all runs share
 * @param burst how many attempts the shared rate lets begin at once
 * @param schedule the seed that determines the order of threads
 */
record Tree(Run run, List<ExternalEvent> externalEvents, int permits, int burst, long schedule) {

    Tree(Run run, List<ExternalEvent> externalEvents, long schedule) {
        this(run, externalEvents, 1, 1, schedule);
    }

    /** A cancel or interrupt from a thread outside the tree, {@code atMillis} after the start. */
    record ExternalEvent(int atMillis, Action action) {
        enum Action {
            CANCEL_THE_ROOT,
            CANCEL_A_SCOPE,
            INTERRUPT_THE_CALLER
        }

        @Override
        public String toString() {
            return action + " at " + atMillis + " ms";
        }
    }

    /**
     * One call of a form. A scope has one body, its block, which forks the others.
     *
     * @param resultsWanted the size of the quorum, or how many results of a stream are read before it is closed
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
        /** Has one task. */
        CALL;

        boolean isCounted() {
            return this == QUORUM || this == STREAM;
        }

        /** Returns whether the first failure of a task ends the run, unless the policy tolerates it. */
        boolean isFailFast() {
            return this == MAP || this == FOR_EACH || this == COLLECT || this == STREAM || this == SCOPE || this == CALL;
        }

        boolean isQuorum() {
            return this == FIRST_SUCCESS || this == QUORUM;
        }

        /** Returns whether a window bounds the results that are held back. */
        boolean hasWindow() {
            return this == COLLECT || this == STREAM;
        }
    }

    /**
     * How to run. 0 means that a value is not set, or for {@code limit}, unlimited.
     *
     * @param contextTimeoutMillis the timeout of the context in which the run is called
     * @param batchSize how many tasks a worker claims at once, if the run allows it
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

        Policy withBounds(Bounds other) {
            return with(observerKind, batchSize, other, attemptPolicy);
        }

        /** Adds an observer, too, if the attempt policy has any effect: only an observer sees which attempt ends a task. */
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

        /** Returns how many results may be held back, if the form has a window: the policy's window, or the default. */
        int effectiveWindow() {
            return window != 0 ? window : limit == 0 ? 256 : 2 * limit;
        }

        /** Returns whether an attempt may be cancelled though its run is not. */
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
     * How many tasks with equal keys may run at once, and how many tasks may fail.
     *
     * @param keys the number of different keys; 0 for no limit per key
     * @param perKey how many tasks with the same key may run at once
     * @param toleratedFailures how many tasks may fail; negative for the form's default
     * @param percent the percentage of tasks that may fail, which replaces {@code toleratedFailures}; negative if not set
     * @param partial whether {@code outcomes} returns a partial answer at the deadline
     */
    record Bounds(int keys, int perKey, int toleratedFailures, int percent, boolean partial) {

        static final Bounds NONE = new Bounds(0, 1, -1, -1, false);

        int keyOf(int task) {
            return task % keys;
        }

        @Override
        public String toString() {
            return (keys == 0 ? "" : ", " + perKey + " for each of " + keys + " keys")
                    + (percent < 0 ? "" : ", tolerating " + percent + " %")
                    + (toleratedFailures < 0 || percent >= 0 ? "" : ", tolerating " + toleratedFailures)
                    + (partial ? ", partial on deadline" : "");
        }
    }

    enum ObserverKind {
        NONE,
        CHECKS,
        THROWS
    }

    /**
     * The source of tasks, and the index of the task before which it sleeps, throws or blocks; one that yields does so before each task.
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

    /** The program of one task, or of a scope's block: some steps, and then an end. */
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
     * A step of a task. Levels count calls outwards: 0 is the task's own call, 1 the call around that; levels beyond the root mean the
     * root.
     */
    sealed interface Step {
        record Yield() implements Step {}

        record Sleep(int millis) implements Step {}

        /** Lets time pass while no other thread runs, as a computation does. */
        record Compute(int millis) implements Step {}

        /** Sleeps, and swallows all interrupts meanwhile. */
        record IgnoreInterrupts(int millis) implements Step {}

        /** Waits for the interrupt of a cancel or, in a policy without interrupts, for the cancel of its context. */
        record UntilCancelled() implements Step {}

        /** Takes steps in a shield, as cleanup does. */
        record Shield(List<Step> steps) implements Step {}

        /** Registers an action for the cancel of the task's context, and removes it at the end of the task if {@code deregistered}. */
        record OnCancel(boolean deregistered) implements Step {}

        record NestedRun(Run run) implements Step {
            @Override
            public String toString() {
                return "\n" + run.toString().indent(4) + "  then ";
            }
        }

        /** Cancels the context of a call. */
        record CancelContext(int level) implements Step {}

        /** Sets the interrupt flag of the task's own thread, as code does that catches an interrupt and cannot throw it. */
        record InterruptSelf() implements Step {}

        record InterruptCaller(int level) implements Step {}

        /** Forks into the call at {@code level}; does nothing if that is no scope. */
        record Fork(int level, Body body) implements Step {
            @Override
            public String toString() {
                String where = level == 0 ? "" : " into the call " + level + " out";
                return "\n" + ("fork" + where + "\n" + body.toString().indent(2)).indent(4) + "  then ";
            }
        }

        /** Cancels the call at {@code level} by {@code Scope.cancel}, not by its context; does nothing if that is no scope. */
        record CancelScope(int level) implements Step {}

        /** Only in a block: joins, and if {@code caught}, catches the exception of the join. */
        record Join(boolean caught) implements Step {}

        /** Only in a block: joins with the outcomes of each {@code every}th fork so far, from the last to the first. */
        record JoinOutcomes(int every) implements Step {}
    }

    @Override
    public String toString() {
        return run + (externalEvents.isEmpty() ? "" : "\noutside: " + externalEvents) + "\nschedule: " + schedule;
    }
}
