/** Runs the process of one job, and describes its result. */
@NullMarked
package dev.braid.cli.task;

import org.jspecify.annotations.NullMarked;
