/**
 * Lazy, multi-stage stream processing with backpressure. Calling a sink runs the pipeline and waits for all of its tasks to finish.
 *
 * @see dev.braid.pipeline.Pipeline
 */
@NullMarked
package dev.braid.pipeline;

import org.jspecify.annotations.NullMarked;
