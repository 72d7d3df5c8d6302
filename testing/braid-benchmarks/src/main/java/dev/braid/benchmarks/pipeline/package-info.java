/** Pipelines for several kinds of work, written with Braid and with its peers. */
@NullMarked
package dev.braid.benchmarks.pipeline;

import org.jspecify.annotations.NullMarked;
