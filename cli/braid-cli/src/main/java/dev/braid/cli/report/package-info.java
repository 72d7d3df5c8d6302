/**
 * Everything that a run prints (job output, failures, progress and the summary), plus the job log and the pending output stored with it.
 *
 * <p>Concurrent output can be interleaved, grouped by job in completion order, or grouped in input order. The default is input order, at
 * the cost of buffering behind a slow job, first in memory and then in files. To follow a long job, users need {@code --line-buffer}. A
 * failure that stops the run is printed last, so that its standard error appears next to the message that identifies the job.
 *
 * <p>A tool in a pipe should be silent on success, but an interactive one should not. The summary therefore goes to standard error only on
 * a terminal, when {@code CI} is set, or after a failure. A reader that exits, as in {@code | head -1}, must stop the run even if there is
 * no further write that could fail.
 */
@NullMarked
package dev.braid.cli.report;

import org.jspecify.annotations.NullMarked;
