/** The overload benchmark, which runs a grid of workloads in virtual time and compares Braid's goodput with that of earlier versions. */
@NullMarked
package dev.braid.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
