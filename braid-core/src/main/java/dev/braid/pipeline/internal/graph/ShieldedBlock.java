package dev.braid.pipeline.internal.graph;

import dev.braid.TaskCallable;
import dev.braid.internal.context.Cleanup;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/** Runs a block of cleanup code in a shield, so that no cancellation interrupts it. */
public final class ShieldedBlock implements TaskCallable<@Nullable Object, Exception> {

    private final Callable<?> block;
    private boolean started;

    private ShieldedBlock(Callable<?> block) {
        this.block = block;
    }

    /**
     * Runs {@code block} in a shield. If there is not enough memory to create the shield, runs the block unshielded, because the block
     * itself may free memory.
     */
    public static void run(Callable<?> block) throws Exception {
        ShieldedBlock shielded = null;
        try {
            shielded = new ShieldedBlock(block);
            Cleanup.run(shielded);
        } catch (OutOfMemoryError full) {
            if (shielded != null && shielded.started) {
                throw full; // thrown by the block itself
            }
            block.call();
        }
    }

    @Override
    public @Nullable Object call() throws Exception {
        started = true;
        return block.call();
    }
}
