/**
 * Decides what becomes of each result of a parallel stage: user code receives it, or one handler discards it, once.
 *
 * <ul>
 * <li>A {@link dev.braid.pipeline.internal.result.DiscardScope} knows the handlers that are in effect where a stage is opened, and creates
 *     the stage's {@link dev.braid.pipeline.internal.result.ResultOwner}.
 * <li>Each result that the owner has a handler for becomes a {@link dev.braid.pipeline.internal.result.PendingResult}.
 * <li>The run's {@link dev.braid.pipeline.internal.result.ResultTracker} counts the elements that carry it, and discards it with the last.
 * <li>{@link dev.braid.pipeline.internal.result.KeptResults} protects what {@code distinct} has kept from the discarding of duplicates.
 * </ul>
 */
@NullMarked
package dev.braid.pipeline.internal.result;

import org.jspecify.annotations.NullMarked;
