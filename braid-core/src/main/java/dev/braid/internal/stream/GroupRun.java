package dev.braid.internal.stream;

import dev.braid.internal.context.ContextNode;
import dev.braid.internal.crew.ForkSource;
import dev.braid.internal.run.LocalRun;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** A run that executes each block on its own thread. Running blocks may add more blocks. */
public final class GroupRun extends NestedRun {

    private final ForkSource blocks;

    GroupRun(PipelineMonitor pipeline, String name, Function<ContextNode, LocalRun<?>> factory, ForkSource blocks) {
        super(pipeline, name, factory);
        this.blocks = blocks;
    }

    /** Adds a code block to the run, and returns without waiting. Called by one of the running blocks. */
    public void add(Callable<?> block) {
        blocks.add(block);
        run().ensureWorkers();
    }
}
