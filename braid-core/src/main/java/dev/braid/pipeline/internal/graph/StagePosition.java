package dev.braid.pipeline.internal.graph;

import dev.braid.internal.stream.StageMonitor;
import dev.braid.pipeline.internal.graph.GraphPrinter.NumberedStage;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The position of an opened stage in its run, which determines the stage's name. The name is computed only when needed, because an inner
 * pipeline is opened for each element.
 *
 * @param outer the position of the stage whose inner pipeline contains this stage; null at the top level
 * @param last the last stage of the pipeline that contains this stage
 * @param stage the stage, {@linkplain Stage#unnamed() without its name}
 * @param ownsSources whether this pipeline's sources count as sources of the whole run, even if a source such as {@code using} wraps them
 */
public record StagePosition(PipelineRun run, @Nullable StagePosition outer, Stage last, Stage stage, boolean ownsSources) {

    StagePosition at(Stage other) {
        return new StagePosition(run, outer, last, other, ownsSources);
    }

    /**
     * Returns the position of {@code inner}, the last stage of this stage's inner pipeline. Returns null for a per-element inner pipeline
     * if the run has no observers.
     */
    @Nullable StagePosition inside(Stage inner) {
        boolean wrapsSources = ownsSources && stage.inputs().isEmpty();
        return wrapsSources || run.plan().hasObservers() ? new StagePosition(run, this, inner, inner.unnamed(), wrapsSources) : null;
    }

    /** Returns whether this stage's pipeline has a single source, as have all the {@code using} pipelines around it up to the top level. */
    boolean hasOneSource() {
        return ownsSources && run.hasOneSource(last) && (outer == null || outer.hasOneSource());
    }

    /** Returns the stage's monitor; null if the pipeline has no observers. */
    public @Nullable StageMonitor monitor() {
        return run.plan().hasObservers() ? run.monitor().stage(name()) : null;
    }

    /** Returns the name that the user gave the stage, or a default such as {@code map}, {@code map #2} or {@code flatMap/map}. */
    public String name() {
        // Avoid streams for speed: this code runs for each observed inner pipeline that has a parallel stage or a failure.
        List<NumberedStage> all = (outer == null ? run.printer() : new GraphPrinter(last)).nodes();
        int index = 0;
        while (index < all.size() && all.get(index).stage().unnamed() != stage) {
            index++;
        }
        Stage shown = index < all.size() ? all.get(index).stage() : stage;
        if (shown.has(Stage.Trait.NAMED)) {
            return shown.name();
        }
        int ordinal = 1;
        for (NumberedStage earlier : all.subList(0, index)) {
            ordinal += earlier.stage().name().equals(shown.name()) ? 1 : 0;
        }
        String name = ordinal == 1 ? shown.name() : shown.name() + " #" + ordinal;
        return outer == null ? name : outer.name() + "/" + name;
    }
}
