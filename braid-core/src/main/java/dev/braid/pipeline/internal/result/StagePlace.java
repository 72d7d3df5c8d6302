package dev.braid.pipeline.internal.result;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.braid.internal.plan.DiscardHandler;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Where a stage lies among the stages that share its undo action. Stages with the same {@linkplain StageRank rank} compare their writes, as
 * the inputs of a {@code merge} do. A stage that feeds another has a different rank. Otherwise, a function that receives order 7 and
 * returns it as paid would have delivered that write, and its result could never be undone.
 *
 * @param into the nearest downstream input, into which the stage's results flow
 * @param from the input of the {@code flatMap}, {@code groupBy} or branching stage that the stage is nested in
 */
record StagePlace(@Nullable StageFeed into, @Nullable StageFeed from) {

    static final StagePlace LAST = new StagePlace(null, null);

    /**
     * Tells a stage from those that feed it, and from those that it feeds.
     *
     * @param downstream the number of later parallel stages with the same action
     * @param generation 0, unless stages with the same action feed an enclosing stage; then their highest generation plus 1
     */
    record StageRank(int downstream, int generation) {}

    /** The input of a stage that may produce new results. */
    private static final class StageFeed {

        private final StagePlace ofReader;
        private final DiscardHandler reader;

        /** The generation that follows, for each action. The keys are weak, because each inner pipeline may have an action of its own. */
        @GuardedBy("this")
        private @Nullable Map<Object, Integer> generations;

        StageFeed(StagePlace ofReader, DiscardHandler reader) {
            this.ofReader = ofReader;
            this.reader = reader;
        }

        synchronized int generationOf(Object action) {
            return generations == null ? 0 : generations.getOrDefault(action, 0);
        }

        synchronized void raise(Object action, int generation) {
            generations = generations == null ? new WeakHashMap<>() : generations;
            generations.merge(action, generation, Math::max);
        }
    }

    /** Returns the place of the input of the stage at this place, whose own handler is {@code reader}. */
    StagePlace ofInput(DiscardHandler reader) {
        return new StagePlace(new StageFeed(this, reader), from);
    }

    /** Returns the place of the stages that are nested in the stage at this place, given the place of its input. */
    StagePlace fedBy(StagePlace input) {
        return new StagePlace(into, input.into);
    }

    /** Returns the rank of a stage with the handler {@code own}. Called for its first result, when the stages that feed it have theirs. */
    StageRank rankOf(DiscardHandler own) {
        List<Object> actions = own.undoActions();
        int generation = 0;
        int downstream = 0;
        for (Object action : actions) {
            for (StageFeed feed = from; feed != null; feed = feed.ofReader.from) {
                generation = Math.max(generation, feed.generationOf(action));
            }
        }
        for (StageFeed feed = into; feed != null && !actions.isEmpty(); feed = feed.ofReader.into) {
            downstream += Collections.disjoint(actions, feed.reader.undoActions()) ? 0 : 1;
            for (Object action : actions) {
                feed.raise(action, generation + 1);
            }
        }
        return new StageRank(downstream, generation);
    }
}
