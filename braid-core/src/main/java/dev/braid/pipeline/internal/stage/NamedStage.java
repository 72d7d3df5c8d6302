package dev.braid.pipeline.internal.stage;

import dev.braid.internal.context.Propagation;
import dev.braid.pipeline.internal.graph.OpeningContext;
import dev.braid.pipeline.internal.graph.PipelineCloser;
import dev.braid.pipeline.internal.graph.Pull;
import dev.braid.pipeline.internal.graph.Stage;
import java.util.List;

/** A stage that appears under a different name in messages and printed graphs. */
public record NamedStage(Stage stage, String name) implements Stage {

    @Override
    public Pull open(OpeningContext opening) {
        return stage.open(opening);
    }

    @Override
    public void discard(PipelineCloser closing) {
        stage.discard(closing);
    }

    @Override
    public String label() {
        return name;
    }

    @Override
    public boolean has(Trait trait) {
        return trait == Trait.NAMED;
    }

    @Override
    public Propagation propagation() {
        return stage.propagation();
    }

    @Override
    public Stage unnamed() {
        return stage.unnamed();
    }

    @Override
    public List<Stage> openedStages() {
        return stage.openedStages();
    }

    @Override
    public List<Stage> inputs() {
        return stage.inputs();
    }
}
