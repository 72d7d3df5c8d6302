/** A {@code Host} implementation with virtual time and seeded, deterministic thread scheduling. */
@NullMarked
package dev.braid.test.internal;

import org.jspecify.annotations.NullMarked;
