/** Defines the option tables, and splits command lines into options and operands. */
@NullMarked
package dev.braid.cli.option;

import org.jspecify.annotations.NullMarked;
