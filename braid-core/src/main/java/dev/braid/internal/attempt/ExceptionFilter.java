package dev.braid.internal.attempt;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Selects exceptions.
 *
 * @param text names them
 * @param types the types that the user listed
 */
public record ExceptionFilter(String text, List<Class<? extends Throwable>> types, Predicate<? super Throwable> predicate) {

    /** Returns a filter that also selects the exceptions of {@code more}. */
    ExceptionFilter or(ExceptionFilter more) {
        var both = Stream.concat(types.stream(), more.types.stream()).toList();
        return new ExceptionFilter(text + ", " + more.text, both, thrown -> test(thrown) || more.test(thrown));
    }

    boolean test(Throwable thrown) {
        return predicate.test(thrown);
    }
}
