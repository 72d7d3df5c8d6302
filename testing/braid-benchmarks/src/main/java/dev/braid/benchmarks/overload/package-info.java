/** The overload benchmark, which runs a grid of workloads in virtual time and compares Braid's overload rule with arrival order. */
@NullMarked
package dev.braid.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
