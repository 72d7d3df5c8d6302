package dev.braid.test;

import dev.braid.TaskCallable;
import dev.braid.TaskRunnable;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A reproducible interleaving of threads in {@link VirtualTime}.
 *
 * @param seed the seed that determines the interleaving
 */
public record Schedule(long seed) {

    /** Like {@link VirtualTime#run}, but uses this schedule. */
    public <X extends Exception> void run(TaskRunnable<X> block) throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        this.<@Nullable Object, X>call(() -> {
            block.run();
            return null;
        });
    }

    /** Like {@link VirtualTime#call}, but uses this schedule. */
    public <R extends @Nullable Object, X extends Exception> R call(TaskCallable<? extends R, X> block)
            throws X, InterruptedException {
        Objects.requireNonNull(block, "block");
        if (VirtualTime.currentHost().isPresent()) {
            throw new IllegalStateException("VirtualTime.run cannot be nested: this code is already running in virtual time");
        }
        return new VirtualRun<R, X>(seed, block).call();
    }

    /** Returns the seed in hexadecimal, as accepted by the {@code braid.seed} system property. */
    @Override
    public String toString() {
        return "0x" + Long.toHexString(seed);
    }
}
