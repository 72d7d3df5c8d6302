package dev.braid.spec;

/** The kinds of input from which a form takes its tasks. */
enum Input {
    COLLECTION,
    MAP,
    ITERATOR,
    STREAM;

    /** Whether the number of tasks is known in advance. */
    boolean isSized() {
        return this == COLLECTION || this == MAP;
    }
}
