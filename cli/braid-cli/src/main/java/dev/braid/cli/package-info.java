/**
 * The {@code braid} command: fan-out for the shell.
 *
 * <p>Each package depends only on the packages listed after it ({@code CliArchitectureTest}): the subcommands ({@code run}, {@code replay},
 * {@code admin}), then {@code plan}, {@code help}, {@code option}, {@code console}, {@code report}, {@code cluster}, {@code task},
 * {@code template}, {@code view}, {@code trace}, {@code output}, {@code process}, {@code input}, {@code os}, {@code script},
 * {@code program} and {@code text}. Each package's own comment describes its role.
 *
 * <p>{@code braid run} starts only three platform threads itself, for waits that would starve virtual threads: one reads standard input,
 * one blocks in {@code epoll_wait}, and one draws the progress line.
 */
@NullMarked
package dev.braid.cli;

import org.jspecify.annotations.NullMarked;
