package dev.braid.clients;

/** Which of a client's two programs a test runs. */
enum Variant {
    /** The default client, under a plain policy with {@code Retry.times(2).on(IOException.class)}. */
    NAIVE,
    /** The program in docs/clients.md. */
    DOCUMENTED
}
