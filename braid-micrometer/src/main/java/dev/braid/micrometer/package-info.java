/** Micrometer metrics, observations and context propagation for runs and tasks. */
@NullMarked
package dev.braid.micrometer;

import org.jspecify.annotations.NullMarked;
