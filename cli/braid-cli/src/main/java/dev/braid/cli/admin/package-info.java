/** The subcommands that operate a cluster: {@code member}, {@code members} and {@code secret}. */
@NullMarked
package dev.braid.cli.admin;

import org.jspecify.annotations.NullMarked;
