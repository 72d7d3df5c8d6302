/** The measurement harness, which runs the candidates of each row in turn and compares the results. */
@NullMarked
package dev.braid.benchmarks.measure;

import org.jspecify.annotations.NullMarked;
