/** Measures Braid beside its peers: the command, and the processes that it starts. */
@NullMarked
package dev.braid.benchmarks;

import org.jspecify.annotations.NullMarked;
