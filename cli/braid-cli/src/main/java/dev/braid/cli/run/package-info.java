/** The command {@code braid run}: options, the run itself, signals and exit status. */
@NullMarked
package dev.braid.cli.run;

import org.jspecify.annotations.NullMarked;
