/** Lets the observers in {@code braid-view} apply backpressure to a run. Exported only to that module. */
@NullMarked
package dev.braid.internal.throttle;

import org.jspecify.annotations.NullMarked;
