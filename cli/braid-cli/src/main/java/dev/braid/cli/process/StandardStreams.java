package dev.braid.cli.process;

/**
 * The descriptors that a new process gets as its standard input, standard output and standard error.
 *
 * @param in the descriptor for standard input, or a negative value to read from {@code /dev/null}
 */
record StandardStreams(int in, int out, int err) {}
