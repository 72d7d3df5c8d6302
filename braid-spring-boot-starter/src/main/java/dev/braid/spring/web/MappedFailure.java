package dev.braid.spring.web;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.QueueFullException;
import dev.braid.TaskTimeoutException;
import dev.braid.spring.web.WebProperties.ErrorProperties;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One of Braid's exceptions and the error response that it maps to, in Spring MVC or WebFlux.
 *
 * @param reason the exception, which is logged but never sent to the client, because its message contains task names
 * @param problem the response for the client
 */
record MappedFailure(Throwable reason, Problem problem) {

    /** Bounds the search in case the chain of causes is circular. */
    private static final int MAX_CAUSES = 32;

    /** Searches {@code thrown} and its causes for the first exception that maps to an error response. */
    static Optional<MappedFailure> find(Throwable thrown, ErrorProperties statuses) {
        return causalChain(thrown)
                .flatMap(cause -> problemFor(cause, statuses).map(problem -> new MappedFailure(cause, problem)).stream())
                .findFirst();
    }

    /** Returns {@code thrown}, followed by its causes. */
    static Stream<Throwable> causalChain(Throwable thrown) {
        return Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause).limit(MAX_CAUSES);
    }

    private static Optional<Problem> problemFor(Throwable thrown, ErrorProperties statuses) {
        return switch (thrown) {
            case DeadlineExceededException _ -> Optional.of(new Problem(statuses.deadlineExceeded(), "The request deadline was exceeded."));
            case TaskTimeoutException _ -> Optional.of(new Problem(statuses.deadlineExceeded(), "The request timed out."));
            case QueueFullException _ -> Optional.of(new Problem(statuses.queueFull(), "The service is overloaded."));
            case CancelledException _ -> Optional.of(new Problem(statuses.cancelled(), "The request was cancelled."));
            default -> Optional.empty();
        };
    }
}
