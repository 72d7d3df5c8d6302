/** The help texts, the manual page and the shell completions. */
@NullMarked
package dev.braid.cli.help;

import org.jspecify.annotations.NullMarked;
