/** Buffers and prints the output of jobs. */
@NullMarked
package dev.braid.cli.output;

import org.jspecify.annotations.NullMarked;
