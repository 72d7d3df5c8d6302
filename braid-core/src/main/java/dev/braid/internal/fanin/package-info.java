/**
 * Combines the results of a run: one {@link dev.braid.internal.fanin.FanIn} for each form.
 *
 * <p>{@link dev.braid.internal.fanin.Window} bounds how many results are buffered, and {@link dev.braid.internal.fanin.ResultRing} holds
 * those results.
 *
 * <p>{@code ListFanIn}, {@code NoResultFanIn}, {@code OutcomesFanIn}, {@code QuorumFanIn} and {@code CollectorFanIn} serve the forms.
 * {@code ResultArray} holds results by index; {@code CollectorWatchdog} keeps a slow collector from occupying a slot; {@code Tolerance}
 * specifies how many tasks may fail.
 */
@NullMarked
package dev.braid.internal.fanin;

import org.jspecify.annotations.NullMarked;
