/** Byte strings, durations, patterns and quoting. */
@NullMarked
package dev.braid.cli.text;

import org.jspecify.annotations.NullMarked;
