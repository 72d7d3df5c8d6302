package dev.braid.retention;

import dev.braid.TaskConsumer;

/**
 * A program that reads a feed to its end.
 *
 * @param growsByDesign whether the API under test is documented to retain its elements
 */
record Program(String name, boolean growsByDesign, TaskConsumer<Feed, Exception> body) {

    static Program flat(String name, TaskConsumer<Feed, Exception> body) {
        return new Program(name, false, body);
    }

    Program growing() {
        return new Program(name, true, body);
    }

    @Override
    public String toString() {
        return name;
    }
}
