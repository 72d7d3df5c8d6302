/**
 * Implements the {@code FanOut} methods that return a result. {@link dev.braid.internal.form.Forms} chooses a fan-in and passes it to a
 * {@code BlockingCall}; {@link dev.braid.internal.form.MapForms} does the same for tasks in a map. {@link dev.braid.internal.form.ScopeRun}
 * implements scopes, and {@link dev.braid.internal.form.PartsRun} builds on a scope.
 *
 * <p>{@code ForkTask} represents one fork, and {@code ForkFanIn} completes forks. {@code ScopeBlock} aborts blocking calls made by the
 * scope's block. {@code ResultMap} holds the results of a map's tasks. {@code OpaqueMapFinder} looks up those results if the input map
 * compares keys in an unknown way.
 */
@NullMarked
package dev.braid.internal.form;

import org.jspecify.annotations.NullMarked;
