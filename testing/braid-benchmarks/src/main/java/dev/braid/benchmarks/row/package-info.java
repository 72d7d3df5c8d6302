/** The benchmark definitions. Each row specifies a workload and the candidates that run it. */
@NullMarked
package dev.braid.benchmarks.row;

import org.jspecify.annotations.NullMarked;
