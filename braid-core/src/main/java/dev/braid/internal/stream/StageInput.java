package dev.braid.internal.stream;

import dev.braid.internal.run.DrainableStage;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where a parallel stage gets its tasks.
 *
 * @param limit limits how many tasks are taken at a time, in addition to the policy's limit
 * @param key returns a task's key; tasks with equal keys run sequentially, in input order; null if the stage has no keys
 * @param keepsThreads whether idle threads wait for the next task instead of exiting
 */
public record StageInput(Upstream upstream, SourceLimit limit, @Nullable Function<Object, @Nullable Object> key, boolean keepsThreads) {

    /** The stages upstream. {@link #get} returns the next element, or null at the end. It may block, and one thread at a time calls it. */
    public interface Upstream extends Supplier<@Nullable Object>, DrainableStage.EarlierStages {

        /** Returns whether all elements so far could be read again, which makes it safe to pull ahead of the tasks that have started. */
        boolean isRepeatable();

        /** Returns whether the stage is opened once per run, rather than for each element or group of an enclosing pipeline. */
        boolean isOpenedOnce();

        /** Returns whether upstream is known to have no more elements. Does not pull an element to find out. */
        boolean isExhausted();

        /** Removes and returns an element that was read ahead for this stage, or returns null. Called when the stage has stopped. */
        @Nullable Object takePrefetched();

        /** Called when the stage becomes idle, with no task running. */
        void onIdle();

        /** Called by any thread once no task is running, no more will start, and nothing is being pulled. */
        void onEnded();
    }
}
