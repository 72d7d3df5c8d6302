/**
 * The kinds of propagator that Braid treats differently from a handwritten one. Exported only to the modules that provide propagators.
 */
@NullMarked
package dev.braid.internal.propagation;

import org.jspecify.annotations.NullMarked;
