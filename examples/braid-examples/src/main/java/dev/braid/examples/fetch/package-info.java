/** Parallel tasks with a span for each: the program that takes a WaitGroup, two channels and a {@code select} in Go. */
@NullMarked
package dev.braid.examples.fetch;

import org.jspecify.annotations.NullMarked;
