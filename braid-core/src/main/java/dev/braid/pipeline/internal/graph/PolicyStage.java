package dev.braid.pipeline.internal.graph;

import dev.braid.internal.context.Propagation;
import dev.braid.internal.plan.PipelinePolicies;
import dev.braid.internal.plan.RunPlan;
import java.util.List;

/**
 * The last stage of a pipeline that has a policy of its own, but runs as a part of another pipeline. A run has only one policy, which must
 * therefore include the part's options. Adding them to the run instead would apply one part's tenant or timeout to the others.
 */
public record PolicyStage(Stage stage, RunPlan policy) implements Stage {

    /** Never counts as the failure of an element, because skipping it would skip every element. */
    public static final class IgnoredPolicyException extends IllegalStateException {

        private static final long serialVersionUID = 1;

        IgnoredPolicyException(String message) {
            super(message);
        }
    }

    /** Throws unless {@code ofRun} includes this part's options. */
    void requireHonoredBy(RunPlan ofRun) {
        List<String> missing = PipelinePolicies.missingOptions(ofRun, policy);
        if (!missing.isEmpty()) {
            throw new IgnoredPolicyException("Pipeline.under: a pipeline with " + String.join(" and ", missing) + " is part of a pipeline"
                    + " whose policy lacks that, and only the outermost policy applies; call under on the outermost pipeline instead");
        }
    }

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
        return stage.label();
    }

    @Override
    public String name() {
        return stage.name();
    }

    @Override
    public boolean has(Trait trait) {
        return stage.has(trait);
    }

    @Override
    public Propagation propagation() {
        return stage.propagation().and(policy.threads().propagation());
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
