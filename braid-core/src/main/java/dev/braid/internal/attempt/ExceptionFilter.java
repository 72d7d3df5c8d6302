package dev.braid.internal.attempt;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A predicate on exceptions, with a description.
 *
 * @param text describes the matching exceptions
 * @param types the exception types that the user listed
 */
public record ExceptionFilter(String text, List<Class<? extends Throwable>> types, Predicate<? super Throwable> predicate) {

    /** Returns a filter that matches an exception if this filter or {@code more} matches it. */
    ExceptionFilter or(ExceptionFilter more) {
        var both = Stream.concat(types.stream(), more.types.stream()).toList();
        return new ExceptionFilter(text + ", " + more.text, both, thrown -> test(thrown) || more.test(thrown));
    }

    boolean test(Throwable thrown) {
        return predicate.test(thrown);
    }
}
