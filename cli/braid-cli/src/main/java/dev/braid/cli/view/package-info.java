/** Passes a run to the views of the library, as the command reports it: lines are its tasks, and processes their attempts. */
@NullMarked
package dev.braid.cli.view;

import org.jspecify.annotations.NullMarked;
