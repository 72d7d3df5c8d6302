/** Tasks with dependencies. */
@NullMarked
package dev.braid.examples.graph;

import org.jspecify.annotations.NullMarked;
