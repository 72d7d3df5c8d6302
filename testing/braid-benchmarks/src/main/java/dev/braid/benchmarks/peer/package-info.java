/**
 * Ways to apply a function to a list of tasks: Braid, its peers, and a plain loop. Each implementation is written the way a typical user
 * would write it.
 */
@NullMarked
package dev.braid.benchmarks.peer;

import org.jspecify.annotations.NullMarked;
