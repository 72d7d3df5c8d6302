/**
 * The methods of a {@code FanOut} that return a result: {@link dev.braid.internal.form.Forms}, {@link dev.braid.internal.form.MapForms}
 * for tasks in a map, {@link dev.braid.internal.form.ScopeRun} for scopes, and {@link dev.braid.internal.form.PartsRun}, which builds on a
 * scope. The first two choose a fan-in, and pass it to a {@code BlockingCall}.
 *
 * <p>{@code ForkTask} is one fork, {@code ForkFanIn} completes it, and {@code ScopeBlock} aborts the waits of the scope's block.
 * {@code ResultMap} holds the results of a map's tasks; {@code OpaqueMapFinder} finds them if the map compares keys in its own way.
 */
@NullMarked
package dev.braid.internal.form;

import org.jspecify.annotations.NullMarked;
