package dev.braid.pipeline.internal.stage;

import dev.braid.TaskFunction;
import dev.braid.internal.plan.DiscardHandler;
import dev.braid.pipeline.internal.graph.AbortFlag;
import dev.braid.pipeline.internal.graph.ElementFailures;
import dev.braid.pipeline.internal.graph.ElementOrigin;
import dev.braid.pipeline.internal.graph.FusedPull;
import dev.braid.pipeline.internal.graph.LateReader;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.Ownership;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Signal;
import dev.braid.pipeline.internal.graph.Stage;
import dev.braid.pipeline.internal.graph.Stage.Trait;
import dev.braid.pipeline.internal.graph.StageDescription;
import dev.braid.pipeline.internal.graph.StageFailures;
import dev.braid.pipeline.internal.result.DiscardScope;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Maps each element to an inner pipeline and emits that pipeline's elements. Inner pipelines run one at a time. If an inner pipeline fails
 * before it has produced anything, the outer element fails. A later failure ends the run, because the element can no longer be skipped as
 * a whole.
 */
public final class FlatMapPull extends FusedPull {

    private final TaskFunction<Object, Stage, Exception> function;
    private final OpeningContext opening;
    private final ElementOrigin ofInput;
    private final OpeningContext ofInner;
    private final AbortFlag abort = new AbortFlag();
    private final ElementFailures failures;
    private final LateReader reader;
    private @Nullable Pull inner;

    /** The element from which {@link #inner} was built, or the end signal if there is none. */
    private Object outer = Signal.END;

    /** How many elements this stage had emitted when {@link #inner} was opened. */
    private long emittedBefore;

    private FlatMapPull(Pull upstream, ElementOrigin ofInput, OpeningContext opening, TaskFunction<Object, Stage, Exception> function) {
        super(upstream);
        this.opening = opening;
        this.ofInput = ofInput;
        OpeningContext inside = opening.withOrigin(opening.origin().newInner(ofInput));
        this.ofInner = opening.areFailuresHandled() ? inside.withAbortFlag(abort) : inside;
        this.failures = new ElementFailures("flatMap", upstream, opening.failureHandling());
        this.function = function;
        this.reader = opening.newLateReader();
    }

    public static Stage of(Stage input, TaskFunction<Object, Stage, Exception> function) {
        StageDescription.Opener opener = (opening, _) -> {
            ElementOrigin ofInput = opening.origin().newInput();
            DiscardScope discards = opening.discards().upstreamOfProducer(DiscardHandler.NONE);
            Pull upstream = opening.withDiscards(discards).withOrigin(ofInput).open(input);
            return new FlatMapPull(upstream, ofInput, opening.withDiscards(opening.discards().fedBy(discards)), function);
        };
        return StageDescription.of("flatMap", input, opener, Trait.READS_LATER);
    }

    @Override
    public Object next() throws Exception {
        while (true) {
            Pull open = inner;
            if (open == null) {
                outer = Signal.END; // lets the element be garbage collected while the next one is produced
                Object next = upstream.next();
                if (next instanceof Signal) {
                    if (next == Signal.END) {
                        reader.end();
                    }
                    return next;
                }
                outer = Ownership.receive(next);
                emittedBefore = emitted();
                abort.clear();
                try {
                    inner = ofInner.openInner(function.apply(outer));
                } catch (Throwable t) {
                    return failures.toSignal(t, outer);
                }
                continue;
            }
            Object next;
            try {
                next = open.next();
            } catch (Throwable t) {
                if (opening.segment().hasSinkFailed()) {
                    throw t; // the sink failed, so do not blame the element
                }
                if (opening.run().drain().hasCaused(t)) {
                    opening.abortRun();
                    List<Pull> working = ofInput.followsParallelStage() ? List.of(upstream) : List.of();
                    throw StageFailures.sneakyThrow(DrainedInputs.finishAfter(t, opening.withOrigin(ofInput), working));
                }
                return abort.isSet() || emitted() > emittedBefore ? abortRun(t) : failElement(open, t);
            }
            if (next != Signal.END) {
                return forward(next);
            }
            try {
                inner = null;
                opening.segment().onStateMayChange();
                PipelineCloser.close(open).throwFailure();
            } catch (Throwable t) {
                return failElement(open, t); // no element is missing, so the run can continue
            }
        }
    }

    /** Throws {@code thrown} past the stages that handle failed elements. */
    private Object abortRun(Throwable thrown) throws Exception {
        opening.abortRun();
        throw failures.rethrow(thrown, outer);
    }

    /** Closes an inner pipeline that has failed, and returns the outer element as a failed element. */
    private Object failElement(Pull open, Throwable thrown) throws Exception {
        Signal failed = failures.toSignal(thrown, outer);
        inner = null;
        PipelineCloser.close(open).attachTo(thrown);
        opening.run().closeFailures().onHandled(thrown);
        return failed;
    }

    @Override
    public void close(PipelineCloser closing) {
        reader.close();
        if (inner != null) {
            inner.close(closing);
        }
        super.close(closing);
    }
}
