/** Validates the options of {@code braid run} and turns them into the settings of a run. */
@NullMarked
package dev.braid.cli.plan;

import org.jspecify.annotations.NullMarked;
