/** The interface between a run and its trace. The implementation is a separate module, loaded only if tracing is enabled. */
@NullMarked
package dev.braid.cli.trace;

import org.jspecify.annotations.NullMarked;
