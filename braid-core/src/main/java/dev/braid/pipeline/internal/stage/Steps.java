package dev.braid.pipeline.internal.stage;

import dev.braid.Outcome;
import dev.braid.TaskConsumer;
import dev.braid.TaskFunction;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.UserFunctions;
import dev.braid.pipeline.internal.stage.StepPull.ElementStep;
import java.util.Objects;

/** Factory methods for the stages that consist of a single {@linkplain StepPull step}. */
public final class Steps {

    /** A callback that receives a dropped element and its exception. The element is the input of the stage that failed. */
    @FunctionalInterface
    public interface DropListener {
        void accept(Object element, Throwable failure) throws Exception;
    }

    private Steps() {}

    /** Calls a consumer with each element, and then emits the element. */
    public static Stage peek(Stage input, TaskConsumer<?, ?> consumer) {
        var untyped = UserFunctions.untypedConsumer(consumer);
        return new FusedStage("peek", input, forElements("peek", element -> {
            untyped.accept(Ownership.lendForInspection(element));
            return Ownership.takeBack(element);
        }));
    }

    /** Ends the stream at the first element that a predicate rejects, and drops that element. */
    public static Stage takeWhile(Stage input, TaskFunction<?, Boolean, ?> predicate) {
        var untyped = UserFunctions.untyped(predicate);
        return FusedStage.stoppingEarly("takeWhile", input, forElements("takeWhile", element -> {
            if (UserFunctions.test(untyped, Ownership.lendForInspection(element), "takeWhile")) {
                return Ownership.takeBack(element);
            }
            Ownership.release(element);
            return Signal.END;
        }));
    }

    /** Applies a function to the exception of each failed element, and emits the result in place of that element. */
    public static Stage recover(Stage input, TaskFunction<Object, Object, Exception> function) {
        return forFailures("recover", input, failed -> {
            Object fallback = UserFunctions.requireElement(function.apply(failed.failure()), "recover");
            Ownership.release(failed);
            return fallback;
        });
    }

    /** Drops failed elements and reports their failures. */
    public static Stage dropFailures(Stage input, TaskConsumer<Object, Exception> onFailure) {
        return forFailures("dropFailed", input, failed -> {
            onFailure.accept(failed.failure());
            Ownership.release(failed);
            return null;
        });
    }

    /** Drops failed elements, and passes them to a listener together with their failures. */
    public static Stage dropFailed(Stage input, DropListener onDropped) {
        return forFailures("dropFailed", input, failed -> {
            onDropped.accept(Ownership.receive(Objects.requireNonNullElse(failed.element(), failed.failure())), failed.failure());
            return null;
        });
    }

    /** Replaces each element, failed or not, with its {@link Outcome}. */
    public static Stage outcomes(Stage input) {
        return StageDescription.of("outcomes", input, (opening, _) -> {
            OpeningContext handling = opening.handlingFailures();
            // Let a parallel stage create the outcomes, because it knows the number of attempts.
            Pull parallel = input.unnamed().openOutcomes(handling.forStage(input));
            if (parallel != null) {
                return handling.register(input, parallel);
            }
            Pull upstream = handling.open(input);
            return new StepPull(
                    upstream,
                    new ElementFailures("outcomes", upstream, FailureHandling.NONE),
                    element -> ArrivalMapping.OUTCOMES.mapSuccess(element, 1),
                    failed -> ArrivalMapping.OUTCOMES.mapFailure(failed, failed.failure(), 1));
        });
    }

    /** Returns the factory of a stage that applies a step to regular elements and passes failed elements through. */
    private static FusedStage.PullFactory forElements(String name, ElementStep<Object> step) {
        return (upstream, handling) -> new StepPull(upstream, new ElementFailures(name, upstream, handling), step, failed -> failed);
    }

    /** Describes a stage that applies a step to failed elements and passes all others through. An exception from the step ends the run. */
    private static Stage forFailures(String name, Stage input, ElementStep<Signal> step) {
        return StageDescription.of(name, input, (opening, _) -> {
            Pull upstream = opening.handlingFailures().open(input);
            return new StepPull(upstream, new ElementFailures(name, upstream, FailureHandling.NONE), element -> element, failed -> {
                try {
                    return step.apply(failed);
                } catch (Throwable thrown) {
                    opening.abortRun();
                    throw thrown;
                }
            });
        });
    }
}
