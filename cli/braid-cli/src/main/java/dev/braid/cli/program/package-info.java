/** What Braid knows about common programs: which arguments are files, patterns or code, and which files get overwritten. */
@NullMarked
package dev.braid.cli.program;

import org.jspecify.annotations.NullMarked;
