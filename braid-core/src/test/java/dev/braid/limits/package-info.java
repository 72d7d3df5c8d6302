/** Tests permits, rate limits, per-key limits and load shedding. */
@NullMarked
package dev.braid.limits;

import org.jspecify.annotations.NullMarked;
