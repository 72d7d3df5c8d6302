/**
 * Child processes on Linux: each is started in its own session, waited for without blocking a platform thread, and ended with all its
 * descendants.
 */
@NullMarked
package dev.braid.cli.process;

import org.jspecify.annotations.NullMarked;
