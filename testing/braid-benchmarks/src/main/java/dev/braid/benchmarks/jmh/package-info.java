/** JMH microbenchmarks of Braid's components. Run them with {@code bench/jmh}. */
@NullMarked
package dev.braid.benchmarks.jmh;

import org.jspecify.annotations.NullMarked;
