package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.Truncation;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.function.BiConsumer;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** Collects all elements and returns the collector's result as the only element. Failed elements pass through. */
public final class CollectPull<A extends @Nullable Object> extends FusedPull {

    private final Collector<?, A, ?> collector;
    private final ElementFailures failures;
    private final Truncation truncation;

    /** Null unless this stage is in a branch or group, where closing its input does not reach the source. */
    private final @Nullable OpeningContext branch;

    private @Nullable Container<A> container;
    private boolean emitted;

    /** The collector's container, which may itself be null. */
    private record Container<A extends @Nullable Object>(A value) {}

    private CollectPull(OpeningContext opening, Stage input, Truncation truncation, Collector<?, A, ?> collector) {
        super(opening.readingAll().withTruncation(truncation).open(input));
        this.truncation = truncation;
        this.collector = collector;
        this.branch = BranchingStages.readsBranchOrGroup(input) ? opening : null;
        this.failures = new ElementFailures("collecting", upstream, opening.failureHandling());
    }

    public static <A extends @Nullable Object> Stage of(Stage input, Collector<?, A, ?> collector) {
        return StageDescription.of(
                "collecting", input, (opening, _) -> new CollectPull<>(opening, input, opening.newTruncation(), collector));
    }

    @Override
    @SuppressWarnings("unchecked")
    public Object next() throws Exception {
        if (emitted) {
            return Signal.END;
        }
        Container<A> filling = container;
        if (filling == null) {
            container = filling = new Container<>(collector.supplier().get());
        }
        BiConsumer<A, Object> accumulator = (BiConsumer<A, Object>) collector.accumulator();
        for (Object next = upstream.next(); next != Signal.END; next = upstream.next()) {
            if (next instanceof Signal) {
                return next;
            }
            try {
                accumulator.accept(filling.value(), Ownership.receive(next));
            } catch (Throwable t) {
                return failures.toSignal(t, next);
            }
        }
        emitted = true;
        boolean isComplete = truncation.isInputComplete();
        PipelineCloser.closeConsumed(upstream).throwFailure(); // the next stage may read a file that the source has written
        if (branch != null) {
            branch.run().keptSource().close(branch.segment());
        }
        if (!isComplete) {
            return Signal.END;
        }
        try {
            return emit(UserFunctions.requireResult(
                    (Object) collector.finisher().apply(filling.value()),
                    "collecting: the collector returned null; null elements are not allowed"));
        } catch (Throwable t) {
            return failures.toSignal(t, Signal.END);
        }
    }
}
