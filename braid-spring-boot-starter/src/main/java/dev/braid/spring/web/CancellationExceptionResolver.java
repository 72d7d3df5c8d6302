package dev.braid.spring.web;

import dev.braid.CancelledException;
import dev.braid.DeadlineExceededException;
import dev.braid.QueueFullException;
import dev.braid.spring.web.WebProperties.ErrorProperties;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.core.Ordered;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.AbstractHandlerExceptionResolver;

/**
 * Answers requests that timed out, were cancelled or were shed, unless the application handles these exceptions itself. The client
 * learns no more than that; the log has the exception's message, which names the tasks.
 */
final class CancellationExceptionResolver extends AbstractHandlerExceptionResolver {

    /** Ends the search in exceptions that are their own cause in a circle. */
    private static final int MAX_CAUSES = 32;

    /** Where Spring Boot keeps the exception for the error page, which may be configured to show its stack trace and message. */
    private static final String BOOT_ERROR_ATTRIBUTE = "org.springframework.boot.webmvc.error.DefaultErrorAttributes.ERROR";

    private final ErrorProperties statuses;

    CancellationExceptionResolver(ErrorProperties statuses) {
        this.statuses = statuses;
        setOrder(Ordered.LOWEST_PRECEDENCE);
    }

    @Override
    protected @Nullable ModelAndView doResolveException(
            HttpServletRequest request, HttpServletResponse response, @Nullable Object handler, Exception thrown) {
        Throwable reason = find(thrown, DeadlineExceededException.class, CancelledException.class, QueueFullException.class).orElse(null);
        if (reason == null) {
            return null;
        }
        if (find(reason, DisconnectedClientException.class).isPresent()) {
            return new ModelAndView(); // nobody reads an answer
        }
        if (response.isCommitted()) {
            return null; // the container ends the response so that the client can see that it is incomplete
        }
        logger.warn(request.getMethod() + " " + request.getRequestURI() + ": " + reason);
        request.removeAttribute(BOOT_ERROR_ATTRIBUTE);
        try {
            if (reason instanceof DeadlineExceededException) {
                ProblemWriter.write(request, response, statuses.deadlineExceeded(), "The request deadline was exceeded.");
            } else if (reason instanceof QueueFullException) {
                ProblemWriter.write(request, response, statuses.queueFull(), "The service is overloaded.");
            } else {
                ProblemWriter.write(request, response, statuses.cancelled(), "The request was cancelled.");
            }
        } catch (IOException e) {
            logger.debug("The client disconnected before the response was sent", e);
        }
        return new ModelAndView();
    }

    /** Returns the first of {@code thrown} and its causes that is of one of the types. */
    private static Optional<Throwable> find(Throwable thrown, Class<?>... types) {
        return Stream.<Throwable>iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .filter(cause -> Stream.of(types).anyMatch(type -> type.isInstance(cause)))
                .findFirst();
    }
}
