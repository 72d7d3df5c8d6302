/** Turns the command and a line of input into a program call or a shell script. */
@NullMarked
package dev.braid.cli.template;

import org.jspecify.annotations.NullMarked;
