/**
 * The stages between a pipeline's sources and its sink. Each stage is a {@link dev.braid.pipeline.internal.graph.Pull} subclass whose
 * {@code of} method returns the stage's description. Simple stages share one class, and are created by
 * {@link dev.braid.pipeline.internal.stage.Steps}.
 */
@NullMarked
package dev.braid.pipeline.internal.stage;

import org.jspecify.annotations.NullMarked;
