/** Everything that a run prints: outputs in their formats, failures, progress and the summary. */
@NullMarked
package dev.braid.cli.report;

import org.jspecify.annotations.NullMarked;
