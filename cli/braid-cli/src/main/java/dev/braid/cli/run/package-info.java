/** The {@code run} subcommand, which runs the jobs and determines the exit status. */
@NullMarked
package dev.braid.cli.run;

import org.jspecify.annotations.NullMarked;
