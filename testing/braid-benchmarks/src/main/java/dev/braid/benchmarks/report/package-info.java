/** Presents the results as terminal tables, as pages with plots, and as an overview of those pages. */
@NullMarked
package dev.braid.benchmarks.report;

import org.jspecify.annotations.NullMarked;
