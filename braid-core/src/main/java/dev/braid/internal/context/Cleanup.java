package dev.braid.internal.context;

import dev.braid.Context;
import dev.braid.TaskCallable;
import org.jspecify.annotations.Nullable;

/**
 * Runs cleanup code, such as a discard action, in a shield that is Braid's rather than the calling task's. A task keeps its result if its
 * cancellation arrives in one of its own shields, but this shield says nothing about the state of the task's work.
 */
public final class Cleanup {

    private Cleanup() {}

    /** Calls {@code block} in a new shield. */
    public static void run(TaskCallable<? extends @Nullable Object, ?> block) throws Exception {
        runUnrecorded(() -> Context.shielded().<@Nullable Object, Exception>call(block::call));
    }

    /** Calls {@code shielding} with the task and block shielded, so that they do not record a shield that it enters as their own. */
    public static void runUnrecorded(TaskCallable<? extends @Nullable Object, ?> shielding) throws Exception {
        RunningTask task = CurrentContext.task();
        RunningTask shielded = task != null && task.shield() ? task : null;
        Shieldable block = CurrentContext.block();
        Shieldable shieldedBlock = block != null && block.shield() ? block : null;
        try {
            shielding.call();
        } finally {
            if (shieldedBlock != null) {
                shieldedBlock.unshield();
            }
            if (shielded != null) {
                shielded.unshield();
            }
        }
    }
}
