/** The command {@code braid}: fan-out for the shell. */
@NullMarked
package dev.braid.cli;

import org.jspecify.annotations.NullMarked;
