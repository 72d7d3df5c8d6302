/** Tasks with dependencies, as described in docs/recipes.md. */
@NullMarked
package dev.braid.examples.graph;

import org.jspecify.annotations.NullMarked;
