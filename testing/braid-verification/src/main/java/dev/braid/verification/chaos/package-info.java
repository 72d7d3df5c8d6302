/**
 * The chaos run: ten callers use three members while faults strike, and a checker knows what must come out. Start with {@link
 * dev.braid.verification.chaos.Chaos}.
 *
 * <p>A seed gives a {@code History} of {@code Fault}s. A {@code Testbed} plays it, with processes or in virtual time. Each {@code Node} makes
 * {@code PlannedCall}s, whose {@code Job}s run at the members; both write an {@code Entry} for each beginning and end, which the {@code
 * Checker} reads.
 */
@NullMarked
package dev.braid.verification.chaos;

import org.jspecify.annotations.NullMarked;
