/** Locates the placeholders in a shell script, and substitutes values without letting the shell evaluate them as code. */
@NullMarked
package dev.braid.cli.script;

import org.jspecify.annotations.NullMarked;
