/** Describes common programs: which of their arguments are files, patterns or code, and which files they overwrite. */
@NullMarked
package dev.braid.cli.program;

import org.jspecify.annotations.NullMarked;
