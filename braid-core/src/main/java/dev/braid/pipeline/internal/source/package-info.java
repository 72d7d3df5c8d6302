/** Sources, which emit the elements of a pipeline. */
@NullMarked
package dev.braid.pipeline.internal.source;

import org.jspecify.annotations.NullMarked;
