package dev.braid.pipeline.internal.stage;

import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.FailureHandling;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.FusedStage;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.UserFunctions;
import java.util.function.BiConsumer;
import java.util.stream.Collector;
import org.jspecify.annotations.Nullable;

/** Collects all elements and returns the collector's result as the only element. Failed elements pass. */
public final class CollectPull<A extends @Nullable Object> extends FusedPull {

    private final Collector<?, A, ?> collector;
    private final ElementFailures failures;
    private @Nullable Container<A> container;
    private boolean emitted;

    /** The collector's container, which may itself be null. */
    private record Container<A extends @Nullable Object>(A value) {}

    private CollectPull(Pull upstream, FailureHandling handling, Collector<?, A, ?> collector) {
        super(upstream);
        this.collector = collector;
        this.failures = new ElementFailures("collecting", upstream, handling);
    }

    public static <A extends @Nullable Object> Stage of(Stage input, Collector<?, A, ?> collector) {
        return new FusedStage("collecting", input, (upstream, handling) -> new CollectPull<>(upstream, handling, collector));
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
        try {
            return emit(UserFunctions.requireResult(
                    (Object) collector.finisher().apply(filling.value()),
                    "collecting: the collector returned null; null elements are not allowed"));
        } catch (Throwable t) {
            return failures.toSignal(t, Signal.END);
        }
    }
}
