package dev.braid.internal.form;

import dev.braid.DeadlineExceededException;
import dev.braid.FanOut;
import dev.braid.Outcome;
import dev.braid.TaskCallable;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.internal.attempt.AttemptLayers;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.fanin.CollectorFanIn;
import dev.braid.internal.fanin.FanIn;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.fanin.NoResultFanIn;
import dev.braid.internal.fanin.OutcomesFanIn;
import dev.braid.internal.fanin.QuorumFanIn;
import dev.braid.internal.fanin.ResultMapper;
import dev.braid.internal.fanin.Tolerance;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.run.UndeliveredResults;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** Implements the blocking forms of {@link FanOut}: each connects a plan, tasks and a function with the fan-in of the form. */
public final class Forms {

    private Forms() {}

    // For many elements. These forms accept all options, so they take the plan as it is.

    public static <T, R extends @Nullable Object> List<R> map(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return Forms.<T, R, R>list(plan, "map", tasks, function, ResultMapper.values());
    }

    public static <T, X extends Exception> void forEach(RunPlan plan, TaskInput<T> tasks, TaskConsumer<? super T, X> consumer)
            throws InterruptedException {
        tasks.closeOnFailure(() -> Objects.requireNonNull(consumer, "consumer"));
        TaskFunction<T, @Nullable Object, X> function = task -> {
            consumer.accept(task);
            return null;
        };
        run(withLookahead(plan, tasks), "forEach", tasks, function, new NoResultFanIn(), UndeliveredResults.NONE, LocalRun::answer);
    }

    public static <T, R extends @Nullable Object> List<Outcome<R>> outcomes(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        var fanIn = new OutcomesFanIn<R>(tasks.source().size());
        RunPlan settling = plan.with(plan.failures().orTolerance(Tolerance.all()));
        return Forms.<T, R, Outcome<R>>runForList(
                settling, "outcomes", tasks, function, fanIn, ResultMapper.<Outcome<R>>values(), run -> outcomesOf(run, fanIn));
    }

    private static <R extends @Nullable Object> List<Outcome<R>> outcomesOf(LocalRun<List<Outcome<R>>> run, OutcomesFanIn<R> fanIn)
            throws InterruptedException {
        DeadlineExceededException exceeded = run.termination().deadlineOfPartialAnswer(run.interrupt());
        if (exceeded == null) {
            return run.answer();
        }
        run.termination().logErrors();
        return fanIn.partial(run.progress().knownTasks(), exceeded);
    }

    public static <T, R extends @Nullable Object> R firstSuccess(
            RunPlan plan, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return Forms.<T, R, R>first(plan, "firstSuccess", 1, tasks, function, ResultMapper.values()).getFirst();
    }

    public static <T, R extends @Nullable Object> List<R> quorum(
            RunPlan plan, int k, TaskInput<T> tasks, TaskFunction<? super T, ? extends R, ?> function) throws InterruptedException {
        return Forms.<T, R, R>first(plan, "quorum", k, tasks, function, ResultMapper.values());
    }

    public static <T, R extends @Nullable Object, C extends @Nullable Object> C collect(
            RunPlan plan,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends R, ?> function,
            Collector<? super R, ?, ? extends C> collector)
            throws InterruptedException {
        return Forms.<T, R, R, C>collect(plan, tasks, function, ResultMapper.values(), collector);
    }

    // For calls of different functions. Each call is a task.

    public static <R extends @Nullable Object> R call(RunPlan policy, String form, TaskCallable<? extends R, ?> block)
            throws InterruptedException {
        TaskInput<TaskCallable<? extends R, ?>> task = TaskInput.of(List.of(block));
        return Forms.<TaskCallable<? extends R, ?>, R, R>list(planForCalls(policy), form, task, TaskCallable::call, ResultMapper.values())
                .getFirst();
    }

    public static List<@Nullable Object> all(RunPlan policy, List<TaskCallable<?, ?>> calls) throws InterruptedException {
        RunPlan plan = planForCalls(policy).with(policy.elements());
        return Forms.<TaskCallable<?, ?>, @Nullable Object, @Nullable Object>list(
                plan, "all", TaskInput.of(calls), TaskCallable::call, ResultMapper.<@Nullable Object>values());
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // the caller knows the types of its calls
    public static <R extends @Nullable Object> R resultAt(List<?> results, int index) {
        return (R) results.get(index);
    }

    public static <R extends @Nullable Object> R race(RunPlan policy, List<TaskCallable<? extends R, ?>> calls) throws InterruptedException {
        RunPlan plan = planForCalls(policy).with(policy.elements());
        return Forms.<TaskCallable<? extends R, ?>, R, R>first(
                plan, "race", 1, TaskInput.of(calls), TaskCallable::call, ResultMapper.values()).getFirst();
    }

    /** Returns the plan for calls that are not the user's elements, and whose form decides which results it needs. */
    static RunPlan planForCalls(RunPlan policy) {
        return RunPlan.basedOn(policy).with(policy.run()).with(policy.limits()).with(policy.attempts());
    }

    // The three ways to gather results, also used for tasks in a map

    static <T, V extends @Nullable Object, R extends @Nullable Object> List<R> list(
            RunPlan plan, String form, TaskInput<T> tasks, TaskFunction<? super T, ? extends V, ?> function, ResultMapper<V, R> mapper)
            throws InterruptedException {
        var fanIn = new ListFanIn<V, R>(tasks.source().size(), mapper);
        return Forms.<T, V, R>runForList(plan, form, tasks, function, fanIn, mapper, LocalRun::answer);
    }

    /** Returns the first {@code k} successes. */
    static <T, V extends @Nullable Object, R extends @Nullable Object> List<R> first(
            RunPlan plan,
            String form,
            int k,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends V, ?> function,
            ResultMapper<V, R> mapper)
            throws InterruptedException {
        QuorumFanIn<V, R> fanIn = tasks.closeOnFailure(() -> {
            requirePossible(form, k, tasks.source().size());
            return new QuorumFanIn<V, R>(form, k, mapper);
        });
        return Forms.<T, V, R>runForList(plan, form, tasks, function, fanIn, mapper, LocalRun::answer);
    }

    private static void requirePossible(String form, int k, OptionalLong size) {
        if (k < 1) {
            throw new IllegalArgumentException("FanOut." + form + "(" + k + ", …): the quorum must be at least 1");
        }
        if (size.isPresent() && size.getAsLong() < k) {
            throw new IllegalArgumentException("FanOut." + form + ": " + k + " " + (k == 1 ? "success is" : "successes are")
                    + " required, but the number of tasks is " + size.getAsLong() + "; pass at least " + k);
        }
    }

    static <T, V extends @Nullable Object, R extends @Nullable Object, C extends @Nullable Object> C collect(
            RunPlan plan,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends V, ?> function,
            ResultMapper<V, R> mapper,
            Collector<? super R, ?, ? extends C> collector)
            throws InterruptedException {
        UndeliveredResults results = UndeliveredResults.of(plan.discardHandler());
        try {
            FanIn<V, C> fanIn = tasks.closeOnFailure(() -> collectorFanIn(plan.newWindow(), mapper, collector, results));
            return Forms.<T, V, C>run(plan, "collect", tasks, function, fanIn, results, LocalRun::answer);
        } finally {
            results.discardRest();
        }
    }

    @SuppressWarnings("unchecked") // a collector only consumes its elements
    private static <V extends @Nullable Object, R extends @Nullable Object, S extends @Nullable Object, C extends @Nullable Object>
            FanIn<V, C> collectorFanIn(
                    Window window, ResultMapper<V, R> mapper, Collector<? super R, S, ? extends C> collector, UndeliveredResults results) {
        var ofResults = (Collector<R, S, C>) Objects.requireNonNull(collector, "collector");
        return new CollectorFanIn<V, R, S, C>(window, mapper, results.<R, S, C>deliverTo(ofResults, mapper::toValue));
    }

    // Running

    /** Reads the answer from a run that has finished. */
    @FunctionalInterface
    private interface AnswerReader<A extends @Nullable Object> {
        A read(LocalRun<A> run) throws InterruptedException;
    }

    /** Runs a form whose answer is a list of results, which the caller gets together or not at all. */
    private static <T, V extends @Nullable Object, R extends @Nullable Object> List<R> runForList(
            RunPlan plan,
            String form,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends V, ?> function,
            FanIn<V, List<R>> fanIn,
            ResultMapper<?, R> mapper,
            AnswerReader<List<R>> reader)
            throws InterruptedException {
        UndeliveredResults results = UndeliveredResults.of(plan.discardHandler());
        try {
            List<R> answer = Forms.<T, V, List<R>>run(withLookahead(plan, tasks), form, tasks, function, fanIn, results, reader);
            if (results != UndeliveredResults.NONE) {
                results.<R>deliverAll(answer, mapper::toValue);
            }
            return answer;
        } finally {
            results.discardRest();
        }
    }

    /**
     * Lets a per-key limit defer any number of tasks that are already in memory, unless the user has set a window. Otherwise input that is
     * sorted by key would run one key at a time. Not for forms that buffer results, because the same window bounds that buffer.
     */
    private static RunPlan withLookahead(RunPlan plan, TaskInput<?> tasks) {
        return plan.elements().limitPerKey() != null && tasks.source().size().isPresent()
                ? plan.with(plan.limits().orWindow(Integer.MAX_VALUE))
                : plan;
    }

    private static <T, V extends @Nullable Object, A extends @Nullable Object> A run(
            RunPlan plan,
            String form,
            TaskInput<T> tasks,
            TaskFunction<? super T, ? extends V, ?> function,
            FanIn<V, A> fanIn,
            UndeliveredResults results,
            AnswerReader<A> reader)
            throws InterruptedException {
        LocalRun<A> run;
        try {
            Objects.requireNonNull(function, "function");
            ContextSnapshot snapshot = ContextSnapshot.capture(plan);
            ContextNode parent = plan.run().callerContext();
            var layered = Forms.<T, V>layered(function, plan, snapshot, parent, results);
            run = LocalRun.<T, V, A>of(plan, form, parent, tasks.source(), layered, fanIn).reportingEndLater();
        } catch (Throwable thrown) {
            tasks.closeAfter(thrown);
            throw thrown;
        }
        A answer;
        try {
            run.startAndFinish();
            answer = reader.read(run);
        } catch (Throwable thrown) {
            tasks.closeAfter(run, thrown);
            throw thrown;
        }
        tasks.closeAfter(run);
        return answer;
    }

    /** Wraps a run's task function in the layers that its plan requires, innermost first: propagation, attempts and result tracking. */
    public static <T, V extends @Nullable Object> TaskFunction<? super T, ? extends V, ?> layered(
            TaskFunction<? super T, ? extends V, ?> function,
            RunPlan plan,
            ContextSnapshot snapshot,
            ContextNode parent,
            UndeliveredResults results) {
        return results.<T, V>track(AttemptLayers.<T, V>wrap(snapshot.wrap(function), plan, parent));
    }
}
