/** Compares adaptive concurrency limits on batches against simulated servers whose capacity is hidden. */
@NullMarked
package dev.braid.benchmarks.adaptive;

import org.jspecify.annotations.NullMarked;
