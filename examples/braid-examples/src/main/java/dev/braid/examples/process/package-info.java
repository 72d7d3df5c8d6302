/** Stops child processes on cancellation, and stops batches and queue consumers without losing work. */
@NullMarked
package dev.braid.examples.process;

import org.jspecify.annotations.NullMarked;
