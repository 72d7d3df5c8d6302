/** The command that benchmarks Braid against competing libraries (its peers), and the processes that the command starts. */
@NullMarked
package dev.braid.benchmarks;

import org.jspecify.annotations.NullMarked;
