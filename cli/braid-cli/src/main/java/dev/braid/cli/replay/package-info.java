/** The subcommand {@code report}, which visualizes stored runs. */
@NullMarked
package dev.braid.cli.replay;

import org.jspecify.annotations.NullMarked;
