/**
 * Reads the input for jobs: lines, tables, and blocks for their standard input.
 *
 * <p>The blocks of {@code --pipe} are stored off-heap, so every run can use the same heap limit. {@code BlockCutter} finds their
 * boundaries, {@code PagePool} stores them in native memory or an unlinked file, and {@code FanOutRun} releases each block after its job's
 * last attempt.
 */
@NullMarked
package dev.braid.cli.input;

import org.jspecify.annotations.NullMarked;
