/** JMH benchmarks of Braid's parts; {@code bench/jmh} runs them. */
@NullMarked
package dev.braid.benchmarks.jmh;

import org.jspecify.annotations.NullMarked;
