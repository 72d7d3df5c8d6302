/** Presents the results: tables for the terminal, pages of results with plots, and their overview. */
@NullMarked
package dev.braid.benchmarks.report;

import org.jspecify.annotations.NullMarked;
