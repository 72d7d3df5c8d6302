package dev.braid.internal.stream;

import dev.braid.FanOut;
import dev.braid.TaskFunction;
import dev.braid.internal.attempt.AttemptLayers;
import dev.braid.internal.context.ContextNode;
import dev.braid.internal.context.CurrentContext;
import dev.braid.internal.context.Exceptions;
import dev.braid.internal.crew.ForkSource;
import dev.braid.internal.crew.IteratorSource;
import dev.braid.internal.crew.Source;
import dev.braid.internal.fanin.ListFanIn;
import dev.braid.internal.fanin.NoResultFanIn;
import dev.braid.internal.fanin.Window;
import dev.braid.internal.observe.RunObservation;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.run.Execution;
import dev.braid.internal.run.KeyLimit;
import dev.braid.internal.run.Policy;
import dev.braid.internal.run.TaskInput;
import dev.braid.internal.run.TaskWorker;
import dev.braid.internal.run.UndeliveredResults;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the runs that carry out a pipeline. */
public final class PipelineRuns {

    private PipelineRuns() {}

    /** Captures from the calling thread the values that the policy passes to its tasks. */
    public static ContextSnapshot capture(FanOut policy) {
        return ContextSnapshot.capture(Policy.of(policy)).withObserversOf(Policy.of(policy));
    }

    /** Wraps a block so that it finds the captured values in any thread, and the state that observers capture on the calling thread. */
    public static <R extends @Nullable Object> Callable<R> wrap(FanOut policy, ContextSnapshot captured, Callable<R> block) {
        ContextSnapshot snapshot = captured.betweenTasks(Policy.of(policy));
        return snapshot.isEmpty() ? block : () -> snapshot.<R, Exception>call(block::call);
    }

    /**
     * Runs {@code body} as the only task of a run. Blocking, fail-fast; checked exceptions are thrown as the cause of an unchecked one.
     *
     * @param policy its limit, window, attempts and tolerance do not apply here
     * @param form the name of the method that was called
     */
    public static <R extends @Nullable Object> R call(FanOut policy, ContextSnapshot captured, String form, Callable<R> body)
            throws InterruptedException {
        Policy pipelinePolicy = Policy.of(policy).forPipeline();
        Source source = sourceOf(body);
        TaskFunction<Callable<R>, R, Exception> call = Callable::call;
        try {
            var run = new Execution<>(
                    pipelinePolicy, form, pipelinePolicy.callerContext(), source, captured.wrap(call), new ListFanIn<R>(source.size()));
            return run.answer(run.run()).getFirst();
        } catch (InterruptedException e) {
            throw e;
        } catch (Exception e) {
            throw Exceptions.unchecked(e);
        }
    }

    /**
     * Creates a run of blocks that each have a thread.
     *
     * @param closed called once, by the last thread, when no block runs
     */
    public static GroupRun group(
            FanOut policy, ContextSnapshot captured, String name, List<? extends Callable<?>> blocks, Runnable closed) {
        Policy own = Policy.of(policy);
        Policy group = own.forNestedRun(name);
        TaskFunction<Callable<?>, @Nullable Object, Exception> call = Callable::call;
        var source = new ForkSource(_ -> {});
        blocks.forEach(source::add);
        source.seal(); // only a running block adds more
        return new GroupRun(
                parent -> {
                    var function = captured.withObserversOf(own).wrap(call); // by the task that starts the run
                    return new Execution<>(group, "", parent, source, function, new NoResultFanIn(closed), null);
                },
                source);
    }

    /**
     * Creates the run of a parallel stage, under the whole policy.
     *
     * @param onTheirWay gets the results of the stage
     */
    public static ParallelRun parallel(FanOut policy, ParallelStageSpec stage, UndeliveredResults onTheirWay) {
        Policy own = Policy.of(policy).forStage(stage.name(), stage.isTask(), keyLimit(Policy.of(policy), stage), onTheirWay.handler());
        ContextSnapshot captured = capture(policy);
        var function = captured.wrap(stage.function());
        StageTimer timer = own.hasObservers() ? new StageTimer(stage.pipeline(), CurrentContext.node().host()) : null;
        Supplier<@Nullable Object> tasks = timer == null ? stage.tasks() : () -> timer.pull(stage.tasks());
        var source = new IteratorSource(tasks, own.computing() ? stage.tasks()::isRepeatable : null);
        Source limited = stage.limit().limit(source);
        Window window = own.newWindow();
        var results = new ResultBuffer(window, stage.ordered());
        var fanIn = new ParallelFanIn(window, stage, results);
        return new ParallelRun(
                parent -> new Execution<>(
                        own,
                        "",
                        parent,
                        limited,
                        ofTasks(stage, onTheirWay.<Object, Object>track(AttemptLayers.wrap(function, own.attempts(), parent))),
                        fanIn,
                        ofStage(own.observation(source.size(), captured.observerSnapshot()), timer)),
                results,
                source,
                timer);
    }

    private static @Nullable RunObservation ofStage(@Nullable RunObservation observation, @Nullable StageTimer timer) {
        if (observation != null && timer != null) {
            observation.setStageWaits(timer);
        }
        return observation;
    }

    /** Returns a number for a pipeline that begins, which nothing else has. */
    public static long nextId() {
        return RunObservation.nextId();
    }

    /** Returns {@code function} for tasks; other elements pass through it, and no policy sees them. */
    private static TaskFunction<Object, Object, Exception> ofTasks(
            ParallelStageSpec stage, TaskFunction<? super Object, ? extends Object, ?> function) {
        return element -> {
            if (stage.isTask().test(element)) {
                return function.apply(element);
            }
            TaskWorker.requireCurrent().beginAttempt(1); // for observers
            return element;
        };
    }

    private static @Nullable KeyLimit keyLimit(Policy policy, ParallelStageSpec stage) {
        Function<Object, ? extends @Nullable Object> key = stage.key();
        KeyLimit perKey = key == null ? policy.limitPerKey() : new KeyLimit(key, 1);
        return perKey == null
                ? null
                : new KeyLimit(task -> stage.isTask().test(task) ? perKey.key().apply(task) : null, perKey.limit());
    }

    /**
     * Creates a run of {@code body} that ends itself. Only observers receive what the body throws.
     *
     * @param closed called once, when the run is over, by the thread that ended it; must not block
     */
    public static SelfEndingRun selfEnding(FanOut policy, ContextSnapshot captured, String form, Callable<?> body, Runnable closed) {
        TaskFunction<Callable<?>, @Nullable Object, Exception> call = Callable::call;
        var function = captured.wrap(call);
        Policy pipelinePolicy = Policy.of(policy).forPipeline();
        return new SelfEndingRun(
                fanIn -> new Execution<>(pipelinePolicy, form, pipelinePolicy.callerContext(), sourceOf(body), function, fanIn),
                closed);
    }

    /**
     * Creates a run of {@code body}, in the context of this call, whose results are read from outside.
     *
     * @param closed called once, by the last thread, when nothing runs and no more results come; must not block
     * @param closing called at the end of the run, after the join, by the thread that reads or closes it, or by another one if the reader
     * is lost; also called if the run never started, unless its reader is lost
     */
    public static StreamRun read(
            FanOut policy,
            ContextSnapshot captured,
            ReaderForm reader,
            Callable<?> body,
            ResultSource results,
            Runnable closed,
            Runnable closing) {
        Policy pipelinePolicy = Policy.of(policy).forPipeline();
        ContextNode parent = pipelinePolicy.callerContext();
        TaskFunction<Callable<?>, @Nullable Object, Exception> call = Callable::call;
        var function = captured.wrap(call);
        Source source = sourceOf(body);
        return new StreamRun(
                pipelinePolicy.label(),
                reader,
                results,
                () -> new Execution<>(pipelinePolicy, reader.name(), parent, source, function, new NoResultFanIn(closed)),
                new TaskInput<>(source, closing));
    }

    private static Source sourceOf(Callable<?> body) {
        return TaskInput.of(List.<Callable<?>>of(body)).source();
    }
}
