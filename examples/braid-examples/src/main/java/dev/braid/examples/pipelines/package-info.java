/** Pipelines: the programs of the Go blog's "Pipelines and cancellation", a word count, and an import of logs into a database. */
@NullMarked
package dev.braid.examples.pipelines;

import org.jspecify.annotations.NullMarked;
