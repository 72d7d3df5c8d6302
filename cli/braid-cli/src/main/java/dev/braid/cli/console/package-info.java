/** The streams, signals and exit statuses that all subcommands share. */
@NullMarked
package dev.braid.cli.console;

import org.jspecify.annotations.NullMarked;
