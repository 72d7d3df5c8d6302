package dev.braid.opentelemetry;

import java.util.Optional;
import java.util.function.Function;

/** Determines the {@code error.type} attribute of a failure, following the OpenTelemetry semantic conventions. */
final class ErrorType {

    private ErrorType() {}

    /**
     * Returns the canonical name of the exception's class. Local and anonymous classes have no canonical name, so their binary name is
     * used.
     */
    static String of(Throwable failure) {
        String canonical = failure.getClass().getCanonicalName();
        return canonical == null ? failure.getClass().getName() : canonical;
    }

    /** Returns a function that tries {@code custom} first, and falls back to the class name. */
    static Function<Throwable, String> preferring(Function<Throwable, Optional<String>> custom) {
        return failure -> custom.apply(failure).orElseGet(() -> of(failure));
    }
}
