/** Calls to a service that limits its callers and says when to try again, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.throttled;

import org.jspecify.annotations.NullMarked;
