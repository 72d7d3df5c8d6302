/** Generates the help texts, the man page and the shell completions from the option tables. */
@NullMarked
package dev.braid.cli.help;

import org.jspecify.annotations.NullMarked;
