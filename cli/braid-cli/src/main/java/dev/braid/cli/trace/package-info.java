/** The interface between a run and its trace. The implementation is a separate module, loaded only if a trace is wanted. */
@NullMarked
package dev.braid.cli.trace;

import org.jspecify.annotations.NullMarked;
