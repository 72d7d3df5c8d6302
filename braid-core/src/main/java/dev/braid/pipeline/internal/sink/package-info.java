/** Sinks, which run a pipeline and deliver its elements. */
@NullMarked
package dev.braid.pipeline.internal.sink;

import org.jspecify.annotations.NullMarked;
