package dev.braid.retention;

import dev.braid.FanOut;
import dev.braid.pipeline.Pipeline;

/** The functions and inputs that the programs share. */
final class Elements {

    static final FanOut FOUR = FanOut.limit(4);
    static final FanOut DISCARDING = FOUR.handlingDiscarded(Object.class, _ -> {});

    private Elements() {}

    /** An exception that omits its stack trace to save time. */
    static final class BadElementException extends RuntimeException {

        private static final long serialVersionUID = 1;

        BadElementException(Object element) {
            super("bad element " + element, null, true, false);
        }
    }

    /** A result that Braid tracks by identity. Numeric IDs are not tracked that way. */
    private record Resource(long id) implements AutoCloseable {

        @Override
        public void close() {}
    }

    static <T> T fail(T element) {
        throw new BadElementException(element);
    }

    static <T> T failEveryFourth(T element) {
        return element.hashCode() % 4 == 0 ? fail(element) : element;
    }

    /** Adds a parallel stage with a discard handler. Every fourth element fails, and the others become numeric IDs or resources. */
    static Pipeline<Object> withFailuresAndHandler(Pipeline<Long> numbers) {
        return numbers.parallel(DISCARDING, number -> failEveryFourth(number) % 2 == 0 ? number + 1_000 : new Resource(number));
    }
}
