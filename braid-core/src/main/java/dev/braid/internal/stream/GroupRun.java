package dev.braid.internal.stream;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.ForkSource;
import dev.braid.internal.fanin.NoResultFanIn;
import dev.braid.internal.plan.RunPlan;
import dev.braid.internal.run.ContextSnapshot;
import dev.braid.internal.run.JoinMode;
import dev.braid.internal.run.LocalRun;
import dev.braid.internal.run.RunRole;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** A run that executes each block on its own thread. Running blocks may add more blocks. */
public final class GroupRun extends NestedRun {

    private final RunPlan ofPipeline;
    private final RunPlan plan;
    private final ContextSnapshot captured;
    private final Runnable closed;
    private final ForkSource blocks = new ForkSource(_ -> {});

    /**
     * Creates a run that has not started.
     *
     * @param closed called once, by the last thread, when all blocks have finished
     */
    public GroupRun(PipelineMonitor pipeline, ContextSnapshot captured, String name, List<? extends Callable<?>> first, Runnable closed) {
        super(pipeline, name);
        this.ofPipeline = pipeline.plan();
        this.plan = RunPlan.insideOf(ofPipeline, name);
        this.captured = captured;
        this.closed = closed;
        first.forEach(blocks::add);
        blocks.seal(); // from now on, only a running block can add more blocks
    }

    @Override
    LocalRun<?> newRun(ContextNode parent) {
        var function = captured.withObserversOf(ofPipeline).wrap(PipelineRuns.CALL_BLOCK);
        var role = new RunRole.PipelineLoops(JoinMode.later(closed), drain());
        return LocalRun.<Callable<?>, @Nullable Object, @Nullable Object>create(plan, role, parent, blocks, function, new NoResultFanIn());
    }

    /** Adds a code block to the run, and returns without waiting. Called by one of the running blocks. */
    public void add(Callable<?> block) {
        blocks.add(block);
        run().ensureWorkers();
    }
}
