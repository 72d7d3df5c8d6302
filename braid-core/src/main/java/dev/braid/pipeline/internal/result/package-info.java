/**
 * Decides what becomes of each result of a parallel stage: either user code receives it, or a handler discards it exactly once.
 *
 * <ul>
 * <li>A {@link dev.braid.pipeline.internal.result.DiscardScope} knows the handlers that are in effect where a stage is opened, and creates
 *     the stage's {@link dev.braid.pipeline.internal.result.ResultOwner}.
 * <li>If the owner has a handler for a result, the result becomes a {@link dev.braid.pipeline.internal.result.PendingResult}.
 * <li>The run's {@link dev.braid.pipeline.internal.result.ResultTracker} counts the elements that carry each result, and discards an
 *     unreceived result when the last of those elements is released.
 * <li>{@link dev.braid.pipeline.internal.result.KeptResults} prevents duplicates from being discarded. Discarding a duplicate would undo
 *     the result that {@code distinct} has kept.
 * <li>Whether an unreceived result is undone is up to the {@link dev.braid.pipeline.internal.result.StageWrites} of its stage.
 * </ul>
 */
@NullMarked
package dev.braid.pipeline.internal.result;

import org.jspecify.annotations.NullMarked;
