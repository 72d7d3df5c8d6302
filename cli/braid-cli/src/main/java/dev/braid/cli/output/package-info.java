/** Stores the outputs of processes until they are printed, and prints them. */
@NullMarked
package dev.braid.cli.output;

import org.jspecify.annotations.NullMarked;
