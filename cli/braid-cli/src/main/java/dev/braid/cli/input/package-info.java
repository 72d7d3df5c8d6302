/** Reads the input lines, each of which becomes a task. */
@NullMarked
package dev.braid.cli.input;

import org.jspecify.annotations.NullMarked;
