/** The soak test: random runs with injected faults, on real threads and the real clock, for any length of time. */
@NullMarked
package dev.braid.verification.soak;

import org.jspecify.annotations.NullMarked;
