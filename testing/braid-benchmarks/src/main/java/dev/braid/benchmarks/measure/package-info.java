/** Measures rows of candidates, which take turns, and compares the results with targets. */
@NullMarked
package dev.braid.benchmarks.measure;

import org.jspecify.annotations.NullMarked;
