/**
 * Exposes active runs to monitoring tools. {@code Observer} and its events are in {@code dev.braid} instead, because {@code FanOut} refers
 * to them and placing them here would create a package cycle.
 */
@NullMarked
package dev.braid.observe;

import org.jspecify.annotations.NullMarked;
