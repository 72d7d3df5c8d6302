/** Runs tasks in parallel and traces each with a span. The equivalent Go program needs a WaitGroup, two channels and a {@code select}. */
@NullMarked
package dev.braid.examples.fetch;

import org.jspecify.annotations.NullMarked;
