/** Reads rows in a transaction and processes them in parallel. */
@NullMarked
package dev.braid.examples.rows;

import org.jspecify.annotations.NullMarked;
