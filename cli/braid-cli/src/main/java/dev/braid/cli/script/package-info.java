/** Finds out where the placeholders of a shell script are, and passes values to them without turning these into code. */
@NullMarked
package dev.braid.cli.script;

import org.jspecify.annotations.NullMarked;
