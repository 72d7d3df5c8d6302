/** The comparisons, with their work, candidates and targets. */
@NullMarked
package dev.braid.benchmarks.row;

import org.jspecify.annotations.NullMarked;
