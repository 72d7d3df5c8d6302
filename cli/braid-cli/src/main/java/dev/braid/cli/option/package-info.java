/** The option tables, and the splitting of a command line into options and operands. */
@NullMarked
package dev.braid.cli.option;

import org.jspecify.annotations.NullMarked;
