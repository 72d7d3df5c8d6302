/** Visualizes runs as an HTML report, a live dashboard, a terminal progress bar or a trace file. */
@NullMarked
package dev.braid.view;

import org.jspecify.annotations.NullMarked;
