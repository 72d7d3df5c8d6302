/** Adapts Braid's channels and competing implementations to a common interface for benchmarking. */
@NullMarked
package dev.braid.benchmarks.channel;

import org.jspecify.annotations.NullMarked;
