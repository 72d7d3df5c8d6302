/**
 * The stages between a pipeline's sources and its sink: one {@link dev.braid.pipeline.internal.graph.Pull} each, whose {@code of} method
 * describes the stage. The simple ones share a class, and are described by {@link dev.braid.pipeline.internal.stage.Steps}.
 */
@NullMarked
package dev.braid.pipeline.internal.stage;

import org.jspecify.annotations.NullMarked;
