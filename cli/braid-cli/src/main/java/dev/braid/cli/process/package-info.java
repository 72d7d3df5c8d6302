/**
 * Manages child processes on Linux. Each child is started in its own session, awaited without blocking a platform thread, and terminated
 * together with its descendants.
 */
@NullMarked
package dev.braid.cli.process;

import org.jspecify.annotations.NullMarked;
