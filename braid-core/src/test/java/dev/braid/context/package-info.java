/** Tests contexts, cancellation and context propagation. */
@NullMarked
package dev.braid.context;

import org.jspecify.annotations.NullMarked;
