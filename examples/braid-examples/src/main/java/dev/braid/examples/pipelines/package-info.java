/** Pipeline examples, including the programs from the Go blog post "Pipelines and cancellation", a word counter and a log importer. */
@NullMarked
package dev.braid.examples.pipelines;

import org.jspecify.annotations.NullMarked;
