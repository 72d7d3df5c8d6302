/** The overload grid: how many requests are answered in virtual time, compared with earlier versions. */
@NullMarked
package dev.braid.benchmarks.overload;

import org.jspecify.annotations.NullMarked;
