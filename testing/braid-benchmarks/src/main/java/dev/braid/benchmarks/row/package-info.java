/** The benchmark definitions. Each row specifies a workload, the candidates that run it, and Braid's performance targets. */
@NullMarked
package dev.braid.benchmarks.row;

import org.jspecify.annotations.NullMarked;
