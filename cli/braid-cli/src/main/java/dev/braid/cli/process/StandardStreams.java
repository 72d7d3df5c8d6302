package dev.braid.cli.process;

/**
 * The descriptors that a new process gets as its standard input, standard output and standard error.
 *
 * @param in negative for an empty input
 */
record StandardStreams(int in, int out, int err) {}
