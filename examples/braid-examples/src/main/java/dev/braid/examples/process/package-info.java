/** Stops child processes on cancellation, and drains or cancels work when the JVM shuts down. */
@NullMarked
package dev.braid.examples.process;

import org.jspecify.annotations.NullMarked;
