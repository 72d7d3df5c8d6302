/** Turns a line into a command and runs it as a process. */
@NullMarked
package dev.braid.cli.task;

import org.jspecify.annotations.NullMarked;
